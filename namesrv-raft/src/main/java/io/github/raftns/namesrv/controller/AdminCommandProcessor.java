package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.ChangePermission;
import io.github.raftns.namesrv.command.Command;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.SequencedWrite;
import io.github.raftns.namesrv.read.ReadPolicy;
import io.github.raftns.namesrv.view.RouteView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Proposes the commands that need no diff, such as admin writes, unregisters and session commands, unless they would
 * change nothing. {@code mqadmin} and brokers send each command to every node, so most copies must not become log
 * entries.
 *
 * <pre>
 * the outcome is already final (FinalOutcomes)  -> that outcome
 * the command would change a row                -> propose it
 * the command is a no-op (NoOpDetector)         -> confirm with a quorum (ReadIndex), then:
 *     still a no-op                             -> Unchanged
 *     no longer a no-op                         -> propose it
 *     no quorum in time                         -> NotLeader: nothing was done, safe to retry
 * </pre>
 *
 * <p>The quorum is needed because this node may have been deposed without knowing, and would then miss newer writes.
 * Without a quorum nothing is proposed either: the sender may have given up by then, and a write that it no longer
 * waits for must not take effect later. Thread-safe.
 */
final class AdminCommandProcessor {
    private final Controller.Ports ports;
    private final ControllerLimits limits;
    private final AtomicInteger inFlight = new AtomicInteger();

    AdminCommandProcessor(Controller.Ports ports, ControllerLimits limits) {
        this.ports = ports;
        this.limits = limits;
    }

    /** Returns empty when too many commands are in flight. */
    Optional<CompletionStage<Outcome>> handle(ControllerRequest.Direct request) {
        Command command = request.command();
        RouteView view = ports.views().view();
        Optional<Outcome> known = FinalOutcomes.find(view, command);
        if (known.isPresent()) {
            return Optional.of(CompletableFuture.completedStage(known.get()));
        }
        if (inFlight.incrementAndGet() > limits.jobs()) {
            inFlight.decrementAndGet();
            return Optional.empty();
        }
        // Inside a stage, so that the counter is also decremented if something throws.
        return Optional.of(CompletableFuture.completedStage(view)
                .thenCompose(seen -> NoOpDetector.isNoOp(seen, command) ? confirmNoOp(request) : propose(request))
                .whenComplete((outcome, fault) -> inFlight.decrementAndGet()));
    }

    private CompletionStage<Outcome> confirmNoOp(ControllerRequest.Direct request) {
        return ports.barrier()
                .await(ReadPolicy.LINEARIZABLE, limits.confirmation())
                .handle((passed, fault) -> fault == null)
                .thenCompose(isConfirmed -> {
                    if (!isConfirmed) {
                        return CompletableFuture.completedStage(new Outcome.NotLeader(""));
                    }
                    RouteView view = ports.views().view();
                    return NoOpDetector.isNoOp(view, request.command())
                            ? CompletableFuture.completedStage(
                                    new Outcome.Unchanged(view.at().index()))
                            : propose(request);
                });
    }

    private CompletionStage<Outcome> propose(ControllerRequest.Direct request) {
        long now = ports.wallClock().millis();
        return ports.proposer().propose(withLeaderTime(request.command(), now), request.origin(now));
    }

    /** A permission change carries the leader's time, whichever node received it. */
    private static Command withLeaderTime(Command command, long now) {
        if (command instanceof SequencedWrite sequenced && sequenced.write() instanceof ChangePermission change) {
            return new SequencedWrite(sequenced.number(), withLeaderTime(change, now));
        }
        return command instanceof ChangePermission change ? withLeaderTime(change, now) : command;
    }

    private static ChangePermission withLeaderTime(ChangePermission change, long now) {
        return new ChangePermission(change.broker(), change.writable(), now, change.drain());
    }
}
