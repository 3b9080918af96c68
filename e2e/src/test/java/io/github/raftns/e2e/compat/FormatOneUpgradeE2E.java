package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.testing.ZippedDirectory;
import io.github.raftns.store.Disk;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades the recorded cluster of format 1, and kills it in the middle of the migration. */
@Tag(Group.COMPAT)
@Timeout(1_200)
final class FormatOneUpgradeE2E {
    private static final String CLUSTER_ID = "f1000000-0000-4000-8000-000000000003";
    private static final Duration DISK_POLL = Duration.ofMillis(1);

    @Test
    void aMigrationThatIsKilledLosesNothingAndKeepsTheFormerFiles(@TempDir Path recorded) throws Exception {
        try (Lab lab = Lab.open("format-1-upgrade")) {
            RaftnsCluster cluster = RecordedCluster.prepare(lab, "format-1", CLUSTER_ID, TestJvm.classPath());

            killDuringMigration(cluster);
            cluster.restartAll();

            assertThat(Lifecycle.awaitVoters(cluster).getFeatureLevel()).isEqualTo(Membership.TLS_FEATURE_LEVEL);
            RecordedCluster.assertServed(cluster);
            try (NameServerClient client = NameServerClient.connect(cluster.nameServers())) {
                Lifecycle.put(client, "after-upgrade");
            }
            Lifecycle.verifyDeep(lab, cluster);
            for (RaftnsNode node : cluster.nodes()) {
                String name = "cluster-node-" + node.id();
                assertHasTheFilesOf(
                        ZippedDirectory.unpack("format-1/" + name, recorded.resolve(name)), formerDirectory(node));
            }
        }
    }

    private static void assertHasTheFilesOf(Path recorded, Path kept) throws IOException {
        try (Stream<Path> files = Files.walk(recorded)) {
            assertThat(files.filter(file -> Files.isRegularFile(file) && !file.endsWith("LOCK")))
                    .isNotEmpty()
                    .allSatisfy(file ->
                            assertThat(kept.resolve(recorded.relativize(file))).hasSameBinaryContentAs(file));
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
        await(event).atMost(WAIT_LIMIT).pollInterval(DISK_POLL).until(happened);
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
}
