package io.github.raftns.namesrv.simulation.failover;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.RegistrationRequests;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Hands a broker's requests to the nodes of a {@link FailoverWorld} without delay, and reconnects at once. */
final class DirectClient implements NodeClient {
    private static final RequestHeader HEADER = new RequestHeader(0, 479, 1, false, HeaderForm.JSON, null);

    private final FailoverWorld world;
    private final ModelBroker broker;
    private final Map<TestNode, TestPeer> connections = new HashMap<>();

    DirectClient(FailoverWorld world, ModelBroker broker) {
        this.world = world;
        this.broker = broker;
    }

    @Override
    public void heartbeat(FailoverHeartbeat heartbeat) {
        world.reachableFrom(broker).forEach(node -> node.core.failover().heartbeat(heartbeat, broker.connection()));
    }

    @Override
    public CompletionStage<FailoverReply> send(FailoverRequest request) {
        List<TestNode> nodes = world.reachableFrom(broker);
        return nodes.isEmpty()
                ? new CompletableFuture<>()
                : anyOf(nodes)
                        .core
                        .failover()
                        .handle(request, broker.address)
                        .thenCompose(reply -> world.soon(() -> world.replies.apply(request, reply)));
    }

    @Override
    public CompletionStage<Optional<String>> register(Brokers registration) {
        return replyTo(registration).thenApply(RegistrationRequests::masterIn);
    }

    CompletionStage<Response> replyTo(Brokers registration) {
        List<CompletionStage<Response>> replies = world.reachableFrom(broker).stream()
                .map(node -> call(node, RegistrationRequests.request(registration)))
                .toList();
        return replies.isEmpty() ? new CompletableFuture<>() : anyOf(replies);
    }

    @Override
    public CompletionStage<Void> unregister(BrokerIdentity identity) {
        world.reachableFrom(broker).forEach(node -> call(node, new UnregisterBrokerRequest(identity)));
        return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<SortedMap<BrokerId, BrokerAddress>> memberGroup() {
        List<TestNode> reached = world.reachableFrom(broker);
        BrokerName name = broker.group.name;
        return reached.isEmpty()
                ? new CompletableFuture<>()
                : reached.get(0)
                        .core
                        .addresses()
                        .memberGroup(world.view(), name, world.view().memberGroup(name), broker.connection());
    }

    /** A node that the broker does not reach keeps its end open. */
    @Override
    public void closeConnections() {
        for (TestNode node : world.reachableFrom(broker)) {
            node.core.failover().disconnected(broker.connection());
            Optional.ofNullable(connections.get(node)).ifPresent(peer -> node.router.closed(peer, new Ending(true)));
        }
        connections.clear();
    }

    private CompletionStage<Response> call(TestNode node, Request request) {
        RecordedCall call = new RecordedCall(HEADER, request, connections.computeIfAbsent(node, this::connect));
        node.router.handle(call);
        return call.whenAnswered();
    }

    private TestPeer connect(TestNode node) {
        TestPeer peer = new TestPeer(broker.connection());
        peer.whenAsked(() -> {
            boolean answers = broker.state == ModelBroker.State.RUNNING
                    && peer.connectionId() == broker.connection()
                    && world.reachableFrom(broker).contains(node);
            peer.answers(answers ? PeerAnswer.ANSWERED : PeerAnswer.SILENT);
        });
        node.router.opened(peer);
        return peer;
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(world.random.nextInt(choices.size()));
    }
}
