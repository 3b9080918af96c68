package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Membership;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts nodes on the data directories and the backup in {@code release-0.2.0}. */
@Timeout(180)
class ReleasedDataIT {
    private static final String CLUSTER_ID = "f2000000-0000-4000-8000-000000000003";

    /** The nodes pose as a release that could choose a higher level than that of the data. */
    private static final int SUPPORTED_LEVEL = Membership.NEWEST_FEATURE_LEVEL + 1;

    @TempDir
    Path directory;

    @Test
    void aClusterGoesOnInItsDirectoriesAndTheNodeThatLagsCatchesUp() throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, 3, Map.of("raft.clusterId", CLUSTER_ID))) {
            for (int node : cluster.numbers()) {
                cluster.disk(node).unpack("release-0.2.0/cluster-node-" + node);
            }

            assertStartsWhole(cluster);
        }
    }

    @Test
    void aSingleNodeGoesOnInItsDirectory() throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, 1, Map.of())) {
            cluster.files().unset(1, "raft.clusterId");
            cluster.disk(1).unpack("release-0.2.0/single-node");

            assertStartsWhole(cluster);
        }
    }

    @Test
    void aBackupIsRestored() throws IOException {
        Path backup = directory.resolve("backup");
        try (InputStream recorded = getClass().getResourceAsStream("/release-0.2.0/cluster.backup")) {
            Files.copy(recorded, backup);
        }
        try (Cluster cluster = Cluster.prepare(directory, 1, Map.of("raft.restoreFrom", backup.toString()))) {
            assertStartsWhole(cluster);
        }
    }

    private static void assertStartsWhole(Cluster cluster) throws IOException {
        cluster.numbers().forEach(node -> cluster.start(node, SUPPORTED_LEVEL));
        Items items = new Items(cluster, "later");
        items.put(1, "new");
        items.healAndVerify();

        for (int node : cluster.numbers()) {
            RecordedState.assertServed(cluster, node);
            assertThat(cluster.disk(node).setAside()).isEmpty();
        }
        Operator operator = new Operator(cluster);
        assertThat(operator.run("events")).contains("broker-a", "broker-b", "broker-c");
        assertThat(operator.members().getFeatureLevel()).isEqualTo(1);
    }
}
