package io.github.raftns.namesrv.simulation.failover;

import com.alipay.sofa.jraft.util.timer.Timer;
import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.broker.provisional.WithoutQuorum;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.node.NodeCore;
import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.namesrv.testing.NodeCores;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.server.RequestHandler;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Runs the {@link NodeCore} of one process on the log of a {@link FailoverWorld}, whose test says which node leads. */
final class ScriptedNode {
    final LeadershipWatch leadership = new LeadershipWatch();
    final NodeCore core;
    final RequestHandler remotingPort;

    private final FailoverWorld world;
    private final List<Timers.Timer> periodic = new ArrayList<>();
    private final int periodicTasksBeforePortsOpened;
    private boolean ended;

    ScriptedNode(FailoverWorld world, Member self, Proposer log, NodeCore.BrokerConnections brokers) {
        this.world = world;
        Peers peers = new Peers();
        NodeMetrics metrics = NodeMetrics.discarding();
        core = new NodeCore(
                NodeCores.config(
                        self, FailoverWorld.MEMBERS, WithoutQuorum.AUTO, LivenessLimits.DEFAULT, HandlerLimits.DEFAULT),
                new NodeCore.Raft(
                        new RouteViewHolder(),
                        leadership,
                        () -> leadership.current().isLeader() ? 0 : world.followerAgeMillis,
                        () -> FailoverWorld.MEMBERS,
                        log,
                        new ScriptedBarrier(),
                        peers,
                        peers,
                        world.log::snapshot),
                NodeCores.threads(world.time, new ProcessTimers(), Runnable::run, world::runOnEventLoop),
                brokers,
                metrics);
        core.reset(world.view().at(), world.log.reads());
        core.start();
        remotingPort = core.remotingRouter(NodeCores.openAdministration(), metrics);
        periodicTasksBeforePortsOpened = periodic.size();
        core.portsOpened();
    }

    int periodicTasksSincePortsOpened() {
        return periodic.size() - periodicTasksBeforePortsOpened;
    }

    void end() {
        ended = true;
        periodic.forEach(Timers.Timer::cancel);
        leadership.publish(Nodes.noLeader(Integer.MAX_VALUE));
    }

    /** Runs tasks on the world's time until the process ends. */
    private final class ProcessTimers implements Timers, WallClock {
        @Override
        public Timer after(Duration delay, Runnable task) {
            return world.time.after(delay, () -> {
                if (!ended) {
                    task.run();
                }
            });
        }

        @Override
        public Timer every(Duration delay, Runnable task) {
            Timer timer = world.time.every(delay, task);
            periodic.add(timer);
            return timer;
        }

        @Override
        public long millis() {
            return world.millis();
        }
    }

    /** Calls the other nodes, each of which replies soon unless it hangs. */
    private final class Peers implements Forwarder, FailoverPeers {
        @Override
        public CompletionStage<Outcome> forward(Member leader, LeaderRequest request, Duration timeout) {
            return call(
                    leader,
                    timeout,
                    new Outcome.Unknown("no reply"),
                    node -> node.proposals().handle(request));
        }

        @Override
        public CompletionStage<HeartbeatReportResult> report(Member leader, HeartbeatReport report, Duration timeout) {
            return call(
                    leader,
                    timeout,
                    LivenessMessages.NOT_ACCEPTED,
                    node -> CompletableFuture.completedStage(node.proposals().handleReport(report)));
        }

        @Override
        public CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query, Duration timeout) {
            return call(
                    member,
                    timeout,
                    Optional.empty(),
                    node -> node.liveness().handleQuery(query).thenApply(Optional::of));
        }

        @Override
        public CompletionStage<Optional<FailoverAnswer>> callFailover(
                Member member, FailoverCall call, Duration timeout) {
            return call(
                    member,
                    timeout,
                    Optional.empty(),
                    node -> node.failover().answer(call).thenApply(Optional::of));
        }

        private <T> CompletionStage<T> call(
                Member to, Duration timeout, T otherwise, Function<NodeCore, CompletionStage<T>> request) {
            return world.unlessHung(to)
                    .map(callee -> world.soon(() -> callee.core).thenCompose(request))
                    .orElseGet(() -> world.after(timeout, () -> otherwise));
        }
    }
}
