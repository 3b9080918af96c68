package io.github.raftns.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.cluster.Connections.Target;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Connections of one's own: to whom, and when they are of no use any more. */
@SuppressWarnings("FutureReturnValueIgnored") // of calls that only make something happen
class DedicatedConnectionsTest {
    private final Scene scene = Scene.started();

    @Test
    void connectionIsOnesOwnAndLeadsToTheNodeThatIsWanted() {
        DedicatedConnection leader = open(Target.LEADER);
        assertThat(leader.node()).isEqualTo(scene.first.address);
        assertThat(scene.net.connections(scene.first)).isEqualTo(2);
        leader.close();
        assertThat(leader.lost()).isCompletedWithValue("it was closed here");
        assertThat(scene.net.connections(scene.first)).isEqualTo(1);
    }

    @Test
    void aConnectionEndsWhenItsNodeIsMarkedDown() {
        DedicatedConnection pinned = open(Target.HEALTHY);
        ScriptedNode node = node(pinned);
        node.silent = true;
        CompletableFuture<?> answer = pinned.send(status(), Duration.ofMillis(100));
        assertThat(pinned.lost()).isNotDone();
        scene.advance(100);
        assertThat(answer).isCompletedExceptionally();
        assertThat(scene.health(node)).isEqualTo(NodeHealth.SILENT);
        scene.advance(1_000);
        assertThat(scene.health(node)).isEqualTo(NodeHealth.LEFT);
        assertThat(pinned.lost()).isCompletedWithValue("the node does not answer");
        assertThat(node(open(Target.HEALTHY))).isNotSameAs(node);
    }

    @Test
    void abandoningTheConnectionMarksItsNodeDown() {
        DedicatedConnection pinned = open(Target.HEALTHY);
        ScriptedNode node = node(pinned);
        node.silent = true;
        pinned.abandon("it sent no news for a minute");
        assertThat(scene.health(node)).isEqualTo(NodeHealth.LEFT);
        assertThat(pinned.lost()).isCompleted();
    }

    @Test
    void onlyNodeIsProbedBeforeItIsMarkedDown() {
        scene.others(scene.third).forEach(node -> {
            node.refusing = true;
            scene.net.cut(node);
        });
        scene.advance(20_000);
        DedicatedConnection pinned = open(Target.HEALTHY);
        pinned.abandon("it sent no news for a minute");
        assertThat(scene.health(scene.third)).isEqualTo(NodeHealth.HEALTHY);
    }

    @Test
    void connectionThatEndsSaysSo() {
        DedicatedConnection pinned = open(Target.HEALTHY);
        scene.net.cut(node(pinned));
        assertThat(pinned.lost()).isCompletedWithValue("the connection has ended");
    }

    @Test
    void newLeaderEndsTheConnectionToTheOldOne() {
        DedicatedConnection leader = open(Target.LEADER);
        DedicatedConnection any = open(Target.HEALTHY);
        scene.nodes.forEach(node -> {
            node.term = 4;
            node.follow(scene.second);
        });
        scene.read();
        assertThat(leader.lost()).isCompletedWithValue("the node does not lead any more");
        assertThat(any.lost()).isNotDone();
        assertThat(open(Target.LEADER).node()).isEqualTo(scene.second.address);
    }

    @Test
    void nodeWithoutALeaderLosesItsConnectionsOnlyToOneThatHasOne() {
        DedicatedConnection pinned = open(Target.HEALTHY);
        ScriptedNode node = node(pinned);
        scene.nodes.forEach(ScriptedNode::loseLeader);
        scene.advance(30_000);
        assertThat(pinned.lost()).isNotDone();
        scene.others(node).forEach(other -> {
            other.term = 4;
            other.follow(scene.others(node).get(0));
        });
        scene.advance(10_000);
        assertThat(pinned.lost()).isCompletedWithValue("the node has no leader, and another one has");
    }

    @Test
    void searchWaitsForALeaderAndEndsWithItsTime() {
        scene.nodes.forEach(node -> {
            node.term = 4;
            node.loseLeader();
        });
        scene.read();
        scene.read();
        scene.read();
        CompletableFuture<DedicatedConnection> first =
                scene.cluster.connections().open(Target.LEADER, Duration.ofSeconds(1));
        CompletableFuture<DedicatedConnection> second =
                scene.cluster.connections().open(Target.LEADER, Duration.ofSeconds(10));
        scene.advance(1_000);
        assertThatThrownBy(first::join).hasMessageContaining("no connection to the leader within 1000 ms");
        scene.nodes.forEach(node -> node.follow(scene.third));
        scene.advance(7_000);
        assertThat(second.join().node()).isEqualTo(scene.third.address);
    }

    @Test
    void searchPassesOverNodesThatCannotBeReached() {
        scene.first.refusing = true;
        scene.second.blackHole = true;
        scene.net.cut(scene.first);
        scene.net.cut(scene.second);
        CompletableFuture<DedicatedConnection> found =
                scene.cluster.connections().open(Target.HEALTHY, Duration.ofSeconds(3));
        scene.advance(1_500);
        assertThat(found.join().node()).isEqualTo(scene.third.address);
    }

    @Test
    void cancelledSearchLeavesNoConnectionBehind() {
        scene.nodes.forEach(node -> {
            node.refusing = true;
            scene.net.cut(node);
        });
        CompletableFuture<DedicatedConnection> search =
                scene.cluster.connections().open(Target.HEALTHY, Duration.ofSeconds(30));
        search.cancel(false);
        scene.nodes.forEach(node -> node.refusing = false);
        scene.advance(10_000);
        assertThat(scene.nodes)
                .allSatisfy(node -> assertThat(scene.net.connections(node)).isLessThanOrEqualTo(1));
    }

    private DedicatedConnection open(Target target) {
        CompletableFuture<DedicatedConnection> opened =
                scene.cluster.connections().open(target, Duration.ofSeconds(3));
        assertThat(opened).isCompleted();
        return opened.join();
    }

    private ScriptedNode node(DedicatedConnection pinned) {
        return scene.nodes.stream()
                .filter(node -> node.address.equals(pinned.node()))
                .findFirst()
                .orElseThrow();
    }

    private static OutgoingRequest status() {
        return OutgoingRequest.of(RequestCode.NODE_STATUS, new TreeMap<>());
    }
}
