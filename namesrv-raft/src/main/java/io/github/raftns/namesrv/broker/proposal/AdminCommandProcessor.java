package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.ClusterSetting;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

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
 * waits for must not take effect later. Confined to the proposal thread.
 */
final class AdminCommandProcessor {
    private final ProposalManager.Ports ports;

    AdminCommandProcessor(ProposalManager.Ports ports) {
        this.ports = ports;
    }

    CompletionStage<Outcome> handle(LeaderRequest.Direct request) {
        RouteView view = ports.views().view();
        Optional<Outcome> known =
                FinalOutcomes.find(view, request.command()).or(() -> settingInUse(view, request.command()));
        if (known.isPresent()) {
            return CompletableFuture.completedStage(known.get());
        }
        return NoOpDetector.isNoOp(view, request.command()) ? confirmNoOp(request) : propose(request);
    }

    /**
     * Refuses to allow the VIP channel again while outer addresses are 2 ports apart. Those mappings would be ignored,
     * and outer clients would lose their brokers.
     */
    private static Optional<Outcome> settingInUse(RouteView view, Command command) {
        ClusterSetting setting = ClusterSetting.OUTER_WITHOUT_VIP_CHANNEL;
        if (!(command instanceof ChangeSettings change) || change.values().getOrDefault(setting, true)) {
            return Optional.empty();
        }
        List<String> mappings = view.configuration().mappingsTwoPortsApart();
        return mappings.stream()
                .findFirst()
                .map(first -> new Outcome.Refused(
                        Refusal.SETTING_IN_USE,
                        mappings.size() + " outer addresses, such as that of " + first
                                + ", are 2 ports from another and need " + setting.key()
                                + "=true; first give them other ports"));
    }

    private CompletionStage<Outcome> confirmNoOp(LeaderRequest.Direct request) {
        return ports.barrier()
                .await(ReadPolicy.LINEARIZABLE, ProposalManager.BARRIER_TIMEOUT)
                .handle((passed, fault) -> fault == null)
                .thenComposeAsync(
                        isConfirmed -> isConfirmed
                                ? proposeUnlessNoOp(request)
                                : CompletableFuture.completedStage(new Outcome.NotLeader("")),
                        ports.thread());
    }

    private CompletionStage<Outcome> proposeUnlessNoOp(LeaderRequest.Direct request) {
        RouteView view = ports.views().view();
        return NoOpDetector.isNoOp(view, request.command())
                ? CompletableFuture.completedStage(
                        new Outcome.Unchanged(view.at().index()))
                : propose(request);
    }

    private CompletionStage<Outcome> propose(LeaderRequest.Direct request) {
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
