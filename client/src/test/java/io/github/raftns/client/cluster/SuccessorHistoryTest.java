package io.github.raftns.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.call.Reply;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks how the client follows its cluster through a restore, a recovery or a migration. */
class SuccessorHistoryTest {
    private static final String CLUSTER = "production";
    private static final String REPLACED = "cluster production > production";
    private static final long SOON_MILLIS = 2_000;
    private static final long ALMOST_CERTAIN_MILLIS = RollbackDetector.CERTAIN_AFTER.toMillis() - 5_000;

    private final Scene scene = new Scene();

    @BeforeEach
    void start() {
        scene.nodes.forEach(node -> {
            enter(node, "old");
            node.index = 1_000;
            node.term = 7;
        });
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        scene.home();
    }

    @Test
    void aReadFollowsARestoredClusterWithinItsDeadline() {
        scene.nodes.forEach(node -> enter(node, "new", "old"));

        CompletableFuture<Reply> read = scene.read();
        scene.advance(SOON_MILLIS);

        assertThat(read).isCompleted();
        assertThat(replacements()).containsExactly(REPLACED);
        assertThat(scene.cluster.view().id()).isEqualTo(CLUSTER);
        assertThat(scene.cluster.view().historyId()).isEqualTo("new");
        assertThat(scene.cluster.view().term().number()).isEqualTo(1);
        assertThat(scene.cluster.history().seen().value()).isEqualTo(5);
        assertThat(scene.by(scene.write())).isSameAs(scene.first);
    }

    @Test
    void aClientThatMissedAHistoryFollowsTheNextOne() {
        scene.nodes.forEach(node -> enter(node, "newest", "new", "old"));

        assertThat(historyAfter(SOON_MILLIS)).isEqualTo("newest");
    }

    @Test
    void aClusterOfFormatOneIsFollowedThroughItsMigration() {
        Scene migrated = Scene.started();
        assertThat(migrated.cluster.view().id()).isEqualTo("cluster-a");
        migrated.nodes.forEach(node -> {
            migrated.net.cut(node);
            node.configuredClusterId = "cluster-a";
            node.clusterId = "new";
            node.ancestors = List.of("cluster-a");
        });

        CompletableFuture<Reply> read = migrated.read();
        migrated.advance(SOON_MILLIS);

        assertThat(read).isCompleted();
        assertThat(migrated.events).contains("cluster cluster-a > cluster-a");
    }

    @Test
    void aRecoveredNodeIsFollowedWhileOthersStillAnswerWithoutALeader() {
        scene.nodes.forEach(ScriptedNode::loseLeader);
        scene.advance(20_000);
        enter(scene.third, "new", "old");
        scene.third.follow(scene.third);

        assertThat(historyAfter(SOON_MILLIS)).isEqualTo("new");
        assertThat(scene.by(scene.write())).isSameAs(scene.third);
        assertThat(historyAfter(120_000)).isEqualTo("new");
        assertThat(replacements()).containsExactly(REPLACED);
    }

    @Test
    void aFollowerLeadsTheClientToALeaderAtANewAddress() {
        ScriptedNode fourth = scene.net.node("4");
        scene.net.unreachable(scene.first.address, scene.second.address);
        scene.nodes.forEach(scene.net::cut);
        List.of(fourth, scene.third).forEach(node -> enter(node, "new", "old"));
        ScriptedNode.cluster(fourth, scene.third);

        assertThat(historyAfter(SOON_MILLIS)).isEqualTo("new");
        assertThat(scene.write().join().stamp().node()).isEqualTo("4");
    }

    @Test
    void aSuccessorIsFollowedOnlyOnceItHasALeader() {
        scene.nodes.forEach(node -> enter(node, "new", "old"));
        scene.nodes.forEach(ScriptedNode::loseLeader);
        assertThat(historyAfter(20_000)).isEqualTo("old");

        scene.nodes.forEach(node -> node.follow(scene.first));

        assertThat(historyAfter(SOON_MILLIS)).isEqualTo("new");
    }

    @Test
    void aRestoredCopyIsNotFollowedWhileTheOriginalHasALeader() {
        enter(scene.third, "copy", "old");
        ScriptedNode.cluster(scene.third);

        assertThat(historyAfter(120_000)).isEqualTo("old");
        assertThat(scene.health(scene.third)).isEqualTo(NodeHealth.LEFT);
    }

    @Test
    void aCopyUnderAnotherClusterIdIsFollowedOnlyAfterTheLongWait() {
        scene.nodes.forEach(node -> {
            enter(node, "copy", "old");
            node.configuredClusterId = "staging";
        });

        assertThat(historyAfter(ALMOST_CERTAIN_MILLIS)).isEqualTo("old");
        assertThat(historyAfter(15_000)).isEqualTo("copy");
        assertThat(replacements()).containsExactly("cluster production > staging");
    }

    @Test
    void theWayBackToAnAncestorTakesTheWholeWait() {
        scene.nodes.forEach(node -> enter(node, "new", "old"));
        scene.nodes.forEach(ScriptedNode::loseLeader);
        assertThat(historyAfter(ALMOST_CERTAIN_MILLIS)).isEqualTo("old");
        scene.first.follow(scene.first);
        while (replacements().isEmpty()) {
            scene.advance(1);
        }

        scene.nodes.forEach(node -> enter(node, "old"));

        assertThat(historyAfter(ALMOST_CERTAIN_MILLIS)).isEqualTo("new");
        assertThat(historyAfter(15_000)).isEqualTo("old");
    }

    @Test
    void aWriteThatBeganInTheFormerHistoryFailsAndIsNotSentToTheNewOne() {
        scene.nodes.forEach(node -> enter(node, "new", "old"));

        CompletableFuture<Reply> write = scene.write();
        scene.advance(SOON_MILLIS);

        assertThat(scene.failure(write)).hasMessageContaining("replaced");
        assertThat(scene.failure(write).mayHaveBeenApplied()).isFalse();
        scene.nodes.forEach(node -> assertThat(node.requests).isEmpty());
    }

    @Test
    void aWriteThatWaitedForAConnectionMeanwhileIsNotSentEither() {
        scene.nodes.forEach(node -> enter(node, "new", "old"));
        scene.first.connectDelay = Duration.ofSeconds(2);
        CompletableFuture<Reply> write = scene.write();
        scene.advance(100);
        scene.cluster.health().markDown(scene.cluster.selector().forWrite(List.of()), "a read has timed out");
        scene.advance(1_000);
        assertThat(replacements()).containsExactly(REPLACED);

        scene.advance(2_000);

        assertThat(scene.failure(write)).hasMessageContaining("replaced");
        scene.nodes.forEach(node -> assertThat(node.requests).isEmpty());
    }

    /** Restarts the node in a history whose index and term are lower than any that the client has seen. */
    private void enter(ScriptedNode node, String history, String... ancestors) {
        scene.net.cut(node);
        node.configuredClusterId = CLUSTER;
        node.clusterId = history;
        node.ancestors = List.of(ancestors);
        node.index = 5;
        node.term = 1;
        node.requests.clear();
    }

    /** Begins a read, by which the client notices closed connections, and lets time pass. */
    private String historyAfter(long millis) {
        CompletableFuture<Reply> read = scene.read();
        scene.advance(millis);
        read.cancel(false);
        return scene.cluster.view().historyId();
    }

    private List<String> replacements() {
        return scene.events.stream()
                .filter(event -> event.startsWith("cluster "))
                .toList();
    }
}
