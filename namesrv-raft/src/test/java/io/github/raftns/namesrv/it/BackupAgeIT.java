package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.tls.ClusterKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the nodes' metrics say of backups. */
@Timeout(180)
class BackupAgeIT {
    private static final String AGE = "raftns_backup_age_seconds";
    private static final String MAX_AGE = "raftns_backup_max_age_seconds";
    private static final double DAY = Duration.ofDays(1).toSeconds();

    @TempDir
    Path directory;

    @Test
    void everyNodeKnowsTheLastBackupThoughItWasDownAndTheJobHadOnlyTheClusterKey() throws IOException {
        try (Cluster cluster = Cluster.start(directory, Map.of())) {
            Operator operator = new Operator(cluster);
            assertOnAll(cluster, AGE, -1, -1);
            operator.run("backup", directory.resolve("by-hand").toString());
            assertOnAll(cluster, AGE, 0, 180);
            assertOnAll(cluster, MAX_AGE, 0, 0);

            String clusterId = operator.members().getClusterId();
            operator.run("kv", "put", "raftns-backups", "last", clusterId + " " + Instant.EPOCH);
            String key = directory.resolve(ClusterKey.FILE_NAME).toString();
            String notADirectory = Files.createFile(directory.resolve("file")).toString();
            operator.fail("backup", "--keep", "2", notADirectory, "--token-file", key);
            assertOnAll(cluster, MAX_AGE, 26 * 3600, 26 * 3600);
            assertOnAll(cluster, AGE, DAY, Double.MAX_VALUE);

            int leader = cluster.leader();
            cluster.stop(leader);
            operator.run("backup", "--keep", "2", directory.resolve("daily").toString(), "--token-file", key);
            cluster.configure(leader, "raft.backupMaxAge", "8d");
            cluster.start(leader);
            cluster.awaitReady(leader);
            assertOnAll(cluster, AGE, 0, 180);
            assertThat(cluster.counter(leader, MAX_AGE)).isEqualTo(8 * DAY);

            // A copy for staging has the items of another cluster.
            int other = cluster.others(leader).getFirst();
            operator.run(
                    "kv",
                    "put",
                    "raftns-backups",
                    "scheduled",
                    UUID.randomUUID().toString());
            operator.run("kv", "put", "raftns-backups", "last", UUID.randomUUID() + " " + Instant.EPOCH);
            assertOnAll(cluster, AGE, -1, -1);
            assertThat(cluster.counter(other, MAX_AGE)).isZero();

            operator.run("kv", "put", "raftns-backups", "last", clusterId + " " + Instant.MAX);
            assertOnAll(cluster, AGE, DAY, Double.MAX_VALUE);
            operator.run("kv", "put", "raftns-backups", "last", clusterId + " yesterday");
            assertOnAll(cluster, AGE, -1, -1);
        }
    }

    private static void assertOnAll(Cluster cluster, String metric, double least, double most) {
        for (int node : cluster.numbers()) {
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(cluster.counter(node, metric))
                            .as("%s of node %d", metric, node)
                            .isBetween(least, most));
        }
    }
}
