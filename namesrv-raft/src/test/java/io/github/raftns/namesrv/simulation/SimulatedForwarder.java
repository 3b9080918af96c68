package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Simulates the requests of one node to another over the Raft port. A request or its reply may be lost. */
final class SimulatedForwarder implements Forwarder, FailoverPeers {
    private final SimulatedNode self;
    private final Function<Member, SimulatedNode> nodes;
    private final SimulatedNetwork links;
    private final PeerTrafficListener listener;

    SimulatedForwarder(
            SimulatedNode self,
            Function<Member, SimulatedNode> nodes,
            SimulatedNetwork links,
            PeerTrafficListener listener) {
        this.listener = listener;
        this.self = self;
        this.nodes = nodes;
        this.links = links;
    }

    @Override
    public CompletionStage<Outcome> forward(Member leader, LeaderRequest request, Duration timeout) {
        listener.handedOver(self, request);
        long delay = links.takeDelayOf(request);
        return call(
                leader,
                timeout,
                new Outcome.Unknown("no reply from the leader"),
                node -> arrival(node, delay).thenCompose(arrived -> {
                    listener.forwarded(request);
                    return node.leaderApi()
                            .handle(request)
                            .whenComplete((outcome, _) -> listener.answered(request, outcome));
                }));
    }

    private static CompletionStage<Void> arrival(SimulatedNode at, long delay) {
        if (delay == 0) {
            return CompletableFuture.completedStage(null);
        }
        CompletableFuture<Void> arrived = new CompletableFuture<>();
        at.time().after(Duration.ofNanos(delay), () -> arrived.complete(null));
        return arrived;
    }

    @Override
    public CompletionStage<HeartbeatReportResult> report(Member leader, HeartbeatReport report, Duration timeout) {
        NodeTime time = self.time();
        return call(
                        leader,
                        timeout,
                        LivenessMessages.NOT_ACCEPTED,
                        node -> CompletableFuture.completedStage(
                                node.leaderApi().handleReport(report)))
                .whenComplete((reply, never) -> {
                    if (reply.getAccepted() && time.isRunning()) {
                        self.heardLeader();
                    }
                });
    }

    @Override
    public CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query, Duration timeout) {
        listener.asked(self, member, query);
        return call(
                member,
                timeout,
                Optional.empty(),
                node -> node.liveness().handleQuery(query).thenApply(Optional::of));
    }

    @Override
    public CompletionStage<Optional<FailoverAnswer>> callFailover(Member member, FailoverCall call, Duration timeout) {
        return call(
                member,
                timeout,
                Optional.empty(),
                node -> node.failover().answer(call).thenApply(Optional::of));
    }

    private <T> CompletionStage<T> call(
            Member to, Duration timeout, T otherwise, Function<SimulatedNode, CompletionStage<T>> ask) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        NodeTime mine = self.time();
        SimulatedNode other = nodes.apply(to);
        mine.after(timeout, () -> reply.complete(otherwise));
        links.send(self.number(), other.number(), () -> {
            NodeTime theirs = other.time(); // only the receiving process may reply, and no later one
            theirs.run(() -> ask.apply(other)
                    .whenComplete((answer, fault) -> theirs.run(() ->
                            links.send(other.number(), self.number(), () -> mine.run(() -> reply.complete(answer))))));
        });
        return reply;
    }
}
