package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.ChangePermission;
import io.github.raftns.namesrv.command.Command;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.SequencedWrite;
import io.github.raftns.namesrv.read.ReadPolicy;
import io.github.raftns.namesrv.view.RouteView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The part of the leader's desk for commands that can be proposed as they are. An administration command arrives once
 * for every node, and only what would change a row becomes an entry:
 *
 * <pre>
 * settled for good ({@link FinalOutcomes}) -------------------> its outcome
 * would change a row of this state -----------------------------> proposed
 * this state says it already: a majority is asked (ReadIndex)
 *        it still does -----------------------------------------> Unchanged
 *        it does not any more ----------------------------------> proposed
 *        no majority answers in time ---------------------------> NotLeader: nothing was done, to be tried again
 * </pre>
 *
 * <p>A majority must be asked because this node may have been deposed without knowing: its state would then say nothing
 * of what others were told since. Without one nothing is proposed either: the sender may have given up by then, and
 * what it does not wait for any more must not come true later. Any thread.
 */
final class AdminCommandProcessor {
    private final Controller.Ports ports;
    private final ControllerLimits limits;
    private final AtomicInteger underWay = new AtomicInteger();

    AdminCommandProcessor(Controller.Ports ports, ControllerLimits limits) {
        this.ports = ports;
        this.limits = limits;
    }

    /** Empty when too many are under way. */
    Optional<CompletionStage<Outcome>> handle(Command command) {
        RouteView view = ports.views().view();
        Optional<Outcome> settled = FinalOutcomes.find(view, command);
        if (settled.isPresent()) {
            return Optional.of(CompletableFuture.completedStage(settled.get()));
        }
        if (underWay.incrementAndGet() > limits.jobs()) {
            underWay.decrementAndGet();
            return Optional.empty();
        }
        // within a stage, so that whatever throws is counted out as well
        return Optional.of(CompletableFuture.completedStage(view)
                .thenCompose(seen -> NoOpDetector.isNoOp(seen, command) ? confirmed(command) : proposed(command))
                .whenComplete((word, fault) -> underWay.decrementAndGet()));
    }

    private CompletionStage<Outcome> confirmed(Command command) {
        return ports.barrier()
                .await(ReadPolicy.LINEARIZABLE, limits.confirmation())
                .handle((passed, fault) -> fault == null)
                .thenCompose(isConfirmed -> {
                    if (!isConfirmed) {
                        return CompletableFuture.completedStage(new Outcome.NotLeader(""));
                    }
                    RouteView view = ports.views().view();
                    return NoOpDetector.isNoOp(view, command)
                            ? CompletableFuture.completedStage(
                                    new Outcome.Unchanged(view.at().index()))
                            : proposed(command);
                });
    }

    private CompletionStage<Outcome> proposed(Command command) {
        return ports.proposer().propose(stamped(command));
    }

    /** A mask shows the leader's time, whichever node it was asked of. */
    private Command stamped(Command command) {
        if (command instanceof SequencedWrite sequenced && sequenced.write() instanceof ChangePermission change) {
            return new SequencedWrite(sequenced.number(), stamped(change));
        }
        return command instanceof ChangePermission change ? stamped(change) : command;
    }

    private ChangePermission stamped(ChangePermission change) {
        return new ChangePermission(
                change.broker(), change.writable(), ports.wallClock().millis());
    }
}
