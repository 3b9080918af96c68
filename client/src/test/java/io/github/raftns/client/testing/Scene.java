package io.github.raftns.client.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.ClusterListener;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.Member;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.Calls;
import io.github.raftns.client.call.Reply;
import io.github.raftns.client.cluster.Cluster;
import io.github.raftns.client.cluster.ClusterLimits;
import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** A client and three nodes without sockets, the first of which leads, in time that the test moves. */
public final class Scene {
    public static final Duration TIMEOUT = Duration.ofSeconds(3);
    public static final int CALLS_MAX = 1_000;

    public final ManualTime time = new ManualTime();
    public final MemoryNet net = new MemoryNet(time);
    public final ScriptedNode first = net.node("1");
    public final ScriptedNode second = net.node("2");
    public final ScriptedNode third = net.node("3");
    public final List<ScriptedNode> nodes = List.of(first, second, third);

    /** What listeners are told, one line each. */
    public final List<String> events = new ArrayList<>();

    public Cluster cluster;
    public Calls calls;

    public Scene() {
        ScriptedNode.cluster(first, second, third);
    }

    /** Knows all three addresses, and has asked each node once. */
    public static Scene started() {
        Scene scene = new Scene();
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        return scene;
    }

    public void start(HostPort... addresses) {
        start(AddressSource.fixed(List.of(addresses)));
    }

    public void start(AddressSource source) {
        ClusterLimits limits = ClusterLimits.of(TIMEOUT, Duration.ofSeconds(10));
        cluster = new Cluster(net, source, limits, time, time, new Events());
        calls = new Calls(cluster, time, time, CALLS_MAX);
        cluster.start(calls::wakeWaiting);
    }

    public CompletableFuture<Reply> read() {
        return read(Freshness.seen());
    }

    public CompletableFuture<Reply> read(Freshness freshness) {
        return calls.call(Call.read(RequestCode.LOOKUP_ROUTE, freshness, TIMEOUT));
    }

    public CompletableFuture<Reply> write() {
        return calls.call(Call.write(RequestCode.PUT_KV, TIMEOUT));
    }

    public CompletableFuture<Reply> writeOnce() {
        return calls.call(new Call(
                RequestCode.UPDATE_CONFIG,
                Collections.emptySortedMap(),
                EncodedBody.EMPTY,
                Call.Kind.WRITE_ONCE,
                Freshness.local(),
                TIMEOUT));
    }

    /** The node that reads go to. */
    public ScriptedNode home() {
        return by(read());
    }

    /** Who answered; there must be an answer by now. */
    public ScriptedNode by(CompletableFuture<Reply> call) {
        assertThat(call).isCompleted();
        String id = call.join().body().toString();
        return nodes.stream().filter(node -> node.id.equals(id)).findFirst().orElseThrow();
    }

    public NameServerException failure(CompletableFuture<Reply> call) {
        assertThat(call).isCompletedExceptionally();
        try {
            throw new AssertionError("an answer: " + call.join());
        } catch (CompletionException failed) {
            return (NameServerException) failed.getCause();
        }
    }

    public List<ScriptedNode> others(ScriptedNode node) {
        return nodes.stream().filter(other -> other != node).toList();
    }

    public NodeHealth health(ScriptedNode node) {
        return cluster.view().nodes().stream()
                .filter(view -> view.address().equals(node.address))
                .findFirst()
                .orElseThrow()
                .health();
    }

    public List<HostPort> addresses() {
        return cluster.view().nodes().stream().map(node -> node.address()).toList();
    }

    public void advance(long millis) {
        time.advance(Duration.ofMillis(millis));
    }

    private final class Events implements ClusterListener {
        @Override
        public void leaderChanged(Member leader, Term term) {
            events.add("leader " + leader.id() + " in term " + term);
        }

        @Override
        public void healthChanged(HostPort node, NodeHealth before, NodeHealth now, String reason) {
            events.add(node.host() + " " + before + " > " + now + ": " + reason);
        }

        @Override
        public void clusterReplaced(String formerId, String id) {
            events.add("cluster " + formerId + " > " + id);
        }
    }
}
