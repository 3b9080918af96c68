package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks {@code ns backup} and {@code raft.restoreFrom}. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestoreIT {
    @AutoClose
    private Cluster cluster;

    private Path backup;

    @BeforeAll
    void startAndBackUp(@TempDir Path directory) throws IOException {
        cluster = Cluster.start(directory, Map.of());
        new Items(cluster, "backup").put(cluster.leader(), "saved");
        assertThat(cluster.broker("saved")
                        .silentAtMost(Duration.ofHours(1))
                        .withTopics("Saved")
                        .register(cluster.leader())
                        .code())
                .isZero();
        backup = directory.resolve("backup");
        new Operator(cluster).run("backup", backup.toString());
    }

    @Test
    void aBackupNeverReplacesTheDataOfALiveCluster() throws IOException {
        Items items = new Items(cluster, "live");
        items.put(1, "after-the-backup");
        String history = cluster.history(1);
        cluster.numbers().forEach(cluster::kill);
        cluster.wipe(1);
        cluster.numbers().forEach(node -> cluster.configure(node, "raft.restoreFrom", backup.toString()));

        cluster.start(1);
        cluster.awaitWaiting(1, "a restore needs every node");
        cluster.others(1).forEach(cluster::start);
        items.healAndVerify();
        assertThat(cluster.history(1)).isEqualTo(history);
    }

    @Test
    void emptyNodesContinueFromTheBackupAndANativeClientFollows() throws IOException {
        String history = cluster.history(1);
        try (NameServerClient client =
                NameServerClient.start(ClientOptions.of(cluster.addresses()).withTimeout(Cluster.WAIT_LIMIT))) {
            client.putKv("backup", "unsaved", "value");
            cluster.numbers().forEach(cluster::kill);
            cluster.numbers().forEach(cluster::wipe);
            cluster.numbers().forEach(node -> cluster.files().unset(node, "raft.restoreFrom"));
            cluster.configure(2, "raft.restoreFrom", backup.toString());

            cluster.numbers().forEach(cluster::start);
            for (int node : cluster.numbers()) {
                assertThat(cluster.firstAnswer(node, "Saved").code()).isZero();
            }
            cluster.stabilise();
            assertThat(cluster.history(1)).isNotEqualTo(history);
            assertThat(client.kv("backup").value()).containsOnlyKeys("saved");
            client.putKv("backup", "restored", "value");
            assertThat(client.kv("backup").value()).containsOnlyKeys("saved", "restored");
        }
        cluster.healAndVerify();
        new Operator(cluster).assertAllVote();
    }

    @Test
    void aCutOffFileIsRefusedAndTheWholeOneCanBeRestoredWithoutItsBrokers(@TempDir Path directory) throws IOException {
        byte[] bytes = Files.readAllBytes(backup);
        Path cutOff = Files.write(directory.resolve("cut-off"), Arrays.copyOf(bytes, bytes.length - 40));
        try (Cluster staging = Cluster.prepare(
                directory, 1, Map.of("raft.restoreBrokers", "false", "raft.restoreFrom", cutOff.toString()))) {
            staging.start(1);
            assertThat(staging.awaitRefusal(1))
                    .contains("raft.restoreFrom", cutOff.toString())
                    .hasLineCount(1);
            assertThat(staging.disk(1).checksums()).isEmpty();

            staging.configure(1, "raft.restoreFrom", backup.toString());
            staging.start(1);
            staging.healAndVerify();
            assertThat(new Items(staging, "backup").get(1, "saved")).isPresent();
            assertThat(staging.status(1).getBrokers()).isZero();
            assertThat(staging.knows(1, "Saved")).isFalse();
        }
    }
}
