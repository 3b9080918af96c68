package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Lifecycle.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.scenario.LiveBrokers;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.store.Disk;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Upgrades a cluster of the last release that wrote format 1, kills it in the middle of the migration, and goes back to
 * that release. The first run builds the release from the repository's history.
 */
@Tag(Group.COMPAT)
@Timeout(1_200)
final class FormatOneUpgradeE2E {
    private static final String TOPIC_PREFIX = "upgraded";
    private static final int TOPICS = 1_000;
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration DISK_POLL = Duration.ofMillis(1);

    @Test
    void aMigrationThatIsKilledLosesNothingAndKeepsTheWayBack() throws Exception {
        String formerNode = FormerRelease.V0_1_0.nodeClassPath();
        try (Lab lab = Lab.open("format-1-upgrade")) {
            RaftnsCluster cluster = RaftnsCluster.startRelease(
                    lab, 3, new ReadyzLeaderLookup(), Map.of("raft.snapshotInterval", "10s"), formerNode);
            cluster.awaitReady(PATIENCE);
            FormerClient formerClient = new FormerClient(lab, FormerRelease.V0_1_0, cluster);
            String route = fillAndKill(cluster, formerClient);
            Set<String> beforeUpgrade = formerClient.acknowledged();

            cluster.nodes().forEach(node -> node.process().useClassPath(TestJvm.classPath()));
            killDuringMigration(cluster);
            cluster.restartAll();
            Lifecycle.awaitVoters(cluster);

            assertThat(Lifecycle.keys(cluster)).containsAll(beforeUpgrade);
            assertEveryNodeHas(route, cluster);
            // For 40 s that client takes another history for another cluster.
            formerClient.awaitMoreWrites();
            formerClient.kill();
            assertThat(Lifecycle.keys(cluster)).containsAll(formerClient.acknowledged());
            try (NameServerClient client = NameServerClient.connect(cluster.nameServers())) {
                Lifecycle.put(client, "after-upgrade");
            }
            Lifecycle.verifyDeep(lab, cluster);

            cluster.killAll();
            for (RaftnsNode node : cluster.nodes()) {
                node.configure(Map.of("raft.dataDir", formerDirectory(node).toString()));
                node.process().useClassPath(formerNode);
            }
            cluster.restartAll();
            cluster.awaitReady(PATIENCE);

            assertThat(Lifecycle.keys(cluster)).containsAll(beforeUpgrade).doesNotContain("after-upgrade");
            assertEveryNodeHas(route, cluster);
        }
    }

    /** Leaves a snapshot on every node, and a log tail that the first node lacks. Returns the route of one topic. */
    private String fillAndKill(RaftnsCluster cluster, FormerClient formerClient)
            throws IOException, InterruptedException {
        RaftnsNode last = cluster.nodes().get(2);
        LiveBrokers broker = LiveBrokers.register(last.address(), List.of(BrokerTable.of(0, TOPIC_PREFIX, TOPICS)));
        try (broker) {
            formerClient.awaitMoreWrites();
            cluster.awaitSnapshots(PATIENCE);
            String route = route(last);
            cluster.nodes().get(0).process().kill();
            formerClient.awaitMoreWrites();
            cluster.killAll();
            return route;
        }
    }

    /** Starts the new release three times, and kills all nodes as soon as their directories show another step. */
    private static void killDuringMigration(RaftnsCluster cluster) throws InterruptedException {
        Set<Path> formerEntries = entries(cluster);
        startAndKillAt(cluster, "the first new file", () -> !formerEntries.containsAll(entries(cluster)));
        startAndKillAt(cluster, "one node to set its directory aside", () -> nodesThatSetAside(cluster) >= 1);
        startAndKillAt(cluster, "a second node to set its directory aside", () -> nodesThatSetAside(cluster) >= 2);
    }

    private static void startAndKillAt(RaftnsCluster cluster, String event, Callable<Boolean> happened)
            throws InterruptedException {
        cluster.restartAll();
        await(event).atMost(PATIENCE).pollInterval(DISK_POLL).until(happened);
        cluster.killAll();
    }

    /** Leaves out the token, which a node writes at its start and not as a step of the migration. */
    private static Set<Path> entries(RaftnsCluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> Disk.list(node.dataDirectory()).stream())
                .filter(entry -> !entry.getFileName().toString().startsWith("admin-token"))
                .collect(Collectors.toSet());
    }

    private static long nodesThatSetAside(RaftnsCluster cluster) {
        return cluster.nodes().stream()
                .filter(node -> !Lifecycle.setAside(node).isEmpty())
                .count();
    }

    private static Path formerDirectory(RaftnsNode node) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path directory : Lifecycle.setAside(node)) {
            Path identity = directory.resolve("identity.properties");
            if (Files.exists(identity) && Files.readAllLines(identity).contains("format=1")) {
                found.add(directory);
            }
        }
        assertThat(found)
                .as("directories of format 1 among %s", Lifecycle.setAside(node))
                .hasSize(1);
        return found.get(0);
    }

    private static void assertEveryNodeHas(String route, RaftnsCluster cluster) throws IOException {
        for (RaftnsNode node : cluster.nodes()) {
            assertThat(route(node)).as("the route at node %s", node.id()).isEqualTo(route);
        }
    }

    private static String route(RaftnsNode node) throws IOException {
        RawResponse response =
                RawClient.route(node.address(), BrokerTable.topic(TOPIC_PREFIX, TOPICS - 1), ASK_TIMEOUT);
        assertThat(response.code()).as("%s", response).isZero();
        return response.body();
    }
}
