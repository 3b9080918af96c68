package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.NodeRun;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.testkit.Group;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Takes a backup with {@code ns backup}, loses every disk, and founds the cluster again with {@code raft.restoreFrom}. */
@Tag(Group.FAULTS)
@Timeout(420)
final class RestoreE2E {
    @Test
    void aClientFollowsARestoredClusterAndTheBackupNeverOverwritesItAgain() throws Exception {
        try (Lab lab = Lab.open("restore")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, 3, new ReadyzLeaderLookup());
            String history = Lifecycle.awaitVoters(cluster).getHistoryId();
            try (NameServerClient client = NameServerClient.connect(cluster.nameServers())) {
                Lifecycle.put(client, "in-backup");
                Path backup = backUp(lab, cluster);
                Lifecycle.put(client, "after-backup");

                for (RaftnsNode node : cluster.nodes()) {
                    Lifecycle.wipe(node);
                    node.configure(Map.of("raft.restoreFrom", backup.toString()));
                }
                cluster.restartAll();
                String restored = Lifecycle.awaitVoters(cluster).getHistoryId();

                assertThat(restored).isNotEqualTo(history);
                assertThat(Lifecycle.keys(client)).containsExactly("in-backup");
                assertThat(client.cluster().historyId()).isEqualTo(restored);
                Lifecycle.put(client, "after-restore");

                // The key stays in every file, and one node is even empty again.
                cluster.killAll();
                Lifecycle.wipe(cluster.nodes().get(0));
                cluster.restartAll();

                assertThat(Lifecycle.awaitVoters(cluster).getHistoryId()).isEqualTo(restored);
                assertThat(Lifecycle.keys(client)).containsExactly("after-restore", "in-backup");
                Lifecycle.verifyDeep(lab, cluster);
            }
        }
    }

    @Test
    void aCutOffOrAlteredBackupIsRefusedInOneLineAndTheWholeOneStillRestores() throws Exception {
        try (Lab lab = Lab.open("restore-refused")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup());
            cluster.awaitReady(WAIT_LIMIT);
            try (NameServerClient client = NameServerClient.connect(cluster.nameServers())) {
                Lifecycle.put(client, "in-backup");
            }
            Path backup = backUp(lab, cluster);
            RaftnsNode node = cluster.nodes().get(0);
            Lifecycle.wipe(node);

            byte[] bytes = Files.readAllBytes(backup);
            assertRefused(
                    lab, node, Files.write(backup.resolveSibling("cut-off"), Arrays.copyOf(bytes, bytes.length - 1)));
            bytes[bytes.length / 2] ^= 1;
            assertRefused(lab, node, Files.write(backup.resolveSibling("altered"), bytes));

            node.configure(Map.of("raft.restoreFrom", backup.toString()));
            node.process().restart();
            cluster.awaitReady(WAIT_LIMIT);
            assertThat(Lifecycle.keys(cluster)).containsExactly("in-backup");
        }
    }

    private static Path backUp(Lab lab, RaftnsCluster cluster) throws InterruptedException {
        Path file = lab.directory("backups").resolve("cluster.backup");
        Lifecycle.ns(lab, cluster, "backup", file.toString());
        return file;
    }

    private static void assertRefused(Lab lab, RaftnsNode node, Path backup) throws InterruptedException {
        node.configure(Map.of("raft.restoreFrom", backup.toString()));
        NodeRun run = NodeRun.start(
                lab,
                backup.getFileName().toString(),
                node.home(),
                "-c",
                node.configFile().toString());

        assertThat(run.code(WAIT_LIMIT)).as("%s", run.err()).isEqualTo(Lifecycle.REFUSED_EXIT);
        // The Raft port is already open when the file is read, and its library writes a notice of its own.
        assertThat(run.err().stream().filter(line -> !line.startsWith("Sofa-Middleware-Log:")))
                .singleElement()
                .asString()
                .contains(backup.toString());
    }
}
