package io.github.raftns.e2e.scale;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.scenario.LiveBrokers;
import io.github.raftns.e2e.Figures;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.testkit.Group;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Measures how long a cluster of three nodes with 100,000 topics takes to heal a wiped node, to write a backup and to
 * restore it. Each time includes the start of the JVMs involved. The bounds apply only with {@code -Draftns.full}.
 */
@Tag(Group.SCALE)
@Timeout(540)
final class LifecycleTimesE2E {
    private static final String SCENARIO = "100,000 topics";
    private static final int BROKERS = 100;
    private static final int TOPICS_PER_BROKER = 1_000;
    private static final Duration BOUND = Duration.ofSeconds(30);

    /** The compiler, collector and heap of a shipped node, in place of the lab's small ones. */
    private static final List<String> SHIPPED =
            List.of("-XX:TieredStopAtLevel=4", "-XX:-UseSerialGC", "-XX:+UseG1GC", "-Xmx1g");

    @Test
    void aLargeClusterHealsAWipedNodeAndIsBackedUpAndRestored() throws Exception {
        try (Lab lab = Lab.open("lifecycle-times")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, 3, new ReadyzLeaderLookup(), Map.of(), SHIPPED);
            Lifecycle.awaitVoters(cluster);
            Path file = lab.directory("backups").resolve("cluster.backup");
            List<BrokerTable> tables = IntStream.range(0, BROKERS)
                    .mapToObj(number -> BrokerTable.of(number, "of-broker-" + number, TOPICS_PER_BROKER))
                    .toList();
            LiveBrokers brokers = LiveBrokers.register(cluster.nodes().get(0).address(), tables);
            try (brokers) {
                assertAllTopics(lab, cluster);

                Duration healing = heal(cluster, cluster.nodes().get(2));
                assertAllTopics(lab, cluster);

                long begun = System.nanoTime();
                Lifecycle.ns(lab, cluster, "backup", file.toString());
                Duration backup = since(begun);

                Duration restore = restore(cluster, file);
                assertAllTopics(lab, cluster);

                report(healing, backup, restore, Files.size(file));
                if (TestJvm.isFullForm()) {
                    assertThat(healing).as("healing").isLessThan(BOUND);
                    assertThat(backup).as("backup").isLessThan(BOUND);
                    assertThat(restore).as("restore").isLessThan(BOUND);
                }
            }
        }
    }

    private static Duration heal(RaftnsCluster cluster, RaftnsNode node) throws InterruptedException {
        String former = Lifecycle.member(Lifecycle.awaitVoters(cluster), node).getIncarnation();
        Lifecycle.wipe(node);
        long begun = System.nanoTime();
        node.process().restart();
        ClusterSummary healed = Lifecycle.awaitVoters(cluster);
        Duration took = since(begun);
        assertThat(Lifecycle.member(healed, node).getIncarnation()).isNotEqualTo(former);
        return took;
    }

    private static Duration restore(RaftnsCluster cluster, Path file) throws InterruptedException {
        cluster.killAll();
        for (RaftnsNode node : cluster.nodes()) {
            Lifecycle.wipe(node);
            node.configure(Map.of("raft.restoreFrom", file.toString()));
        }
        long begun = System.nanoTime();
        cluster.restartAll();
        cluster.awaitReady(WAIT_LIMIT);
        return since(begun);
    }

    private static void assertAllTopics(Lab lab, RaftnsCluster cluster) throws InterruptedException {
        Lifecycle.verifyDeep(lab, cluster);
        for (RaftnsNode node : cluster.nodes()) {
            assertThat(node.meters().topics())
                    .as("topics at node %s", node.id())
                    .isEqualTo(BROKERS * TOPICS_PER_BROKER);
        }
    }

    private static void report(Duration healing, Duration backup, Duration restore, long backupBytes) {
        Figures figures = new Figures("lifecycle-times");
        figures.time(SCENARIO, "from the start of a wiped node until it votes", healing);
        figures.time(SCENARIO, "ns backup", backup);
        figures.time(SCENARIO, "from the start of a restore until all nodes are ready", restore);
        figures.count(SCENARIO, "bytes of the backup", backupBytes);
        figures.round(
                SCENARIO,
                1,
                "a wiped node votes after %d ms; a backup of %d bytes takes %d ms; its restore takes %d ms"
                        .formatted(healing.toMillis(), backupBytes, backup.toMillis(), restore.toMillis()));
    }

    private static Duration since(long begunNanos) {
        return Duration.ofNanos(System.nanoTime() - begunNanos);
    }
}
