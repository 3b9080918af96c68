package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Membership;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts nodes on the data directories and the backups that former releases wrote. */
@Timeout(180)
@ParameterizedClass(name = "{0}")
@CsvSource({
    "0.2.0, f2000000-0000-4000-8000-000000000003, 1",
    "0.3.0, f3000000-0000-4000-8000-000000000003, 2",
    "0.4.0, f4000000-0000-4000-8000-000000000003, 3",
    "0.5.0, f4000000-0000-4000-8000-000000000003, 4",
    "0.6.0, f4000000-0000-4000-8000-000000000003, 5",
    "0.7.0, f4000000-0000-4000-8000-000000000003, 5"
})
class ReleasedDataIT {
    /** The nodes pose as a release that could choose a higher level than the lowest. */
    private static final int SUPPORTED_LEVEL = Membership.NEWEST_FEATURE_LEVEL + 1;

    @TempDir
    Path directory;

    private final String resources;
    private final String clusterId;
    private final int featureLevel;
    private final boolean namesUnorderedTopics;

    ReleasedDataIT(String release, String clusterId, int featureLevel) {
        this.resources = "release-" + release;
        this.clusterId = clusterId;
        this.featureLevel = featureLevel;
        this.namesUnorderedTopics = release.equals("0.7.0");
    }

    @Test
    void aClusterGoesOnInItsDirectoriesAndTheNodeThatLagsCatchesUp() throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, 3, Map.of("raft.clusterId", clusterId))) {
            for (int node : cluster.numbers()) {
                cluster.disk(node).unpack(resources + "/cluster-node-" + node);
            }

            assertStartsWhole(cluster, RecordedGroups::assertOpened, Membership.LOWEST_FEATURE_LEVEL);
        }
    }

    @Test
    void aSingleNodeGoesOnInItsDirectory() throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, 1, Map.of())) {
            cluster.files().unset(1, "raft.clusterId");
            cluster.disk(1).unpack(resources + "/single-node");

            assertStartsWhole(cluster, RecordedGroups::assertOpened, Membership.LOWEST_FEATURE_LEVEL);
        }
    }

    @Test
    void aBackupIsRestored() throws IOException {
        Path backup = directory.resolve("backup");
        try (InputStream recorded = getClass().getResourceAsStream("/" + resources + "/cluster.backup")) {
            Files.copy(recorded, backup);
        }
        try (Cluster cluster = Cluster.prepare(directory, 1, Map.of("raft.restoreFrom", backup.toString()))) {
            assertStartsWhole(cluster, RecordedGroups::assertRestored, Membership.TLS_FEATURE_LEVEL);
        }
    }

    private void assertStartsWhole(Cluster cluster, ObjIntConsumer<Cluster> assertGroups, int level)
            throws IOException {
        boolean hasFailover = featureLevel >= 2;
        if (hasFailover) {
            cluster.numbers().forEach(node -> RecordedGroups.enableFailover(cluster, node));
        }
        cluster.numbers().forEach(node -> cluster.start(node, SUPPORTED_LEVEL));
        Operator operator = new Operator(cluster);
        Items items = new Items(cluster, "later");
        items.put(1, "new");
        if (!namesUnorderedTopics) {
            if (featureLevel >= 3) {
                RecordedState.assertSilentMasterIsWritable(cluster, 1);
            }
            operator.run("topics", "unordered", "--add", "*");
        }
        items.healAndVerify();

        for (int node : cluster.numbers()) {
            RecordedState.assertServed(cluster, node);
            assertThat(cluster.disk(node).setAside()).isEmpty();
            if (hasFailover) {
                assertGroups.accept(cluster, node);
            }
            if (featureLevel >= 3) {
                RecordedState.assertSilentMasterIsReadable(cluster, node);
            }
            if (featureLevel >= 4) {
                RecordedState.assertOnlyFifoTopicIsMarked(cluster, node);
            }
        }
        assertThat(operator.run("events")).contains("broker-a", "broker-b", "broker-c");
        assertThat(operator.members().getFeatureLevel()).isEqualTo(level);
        if (featureLevel >= 5) {
            RecordedState.assertNewMarksAndMovedAddress(operator);
        }

        operator.run("upgrade", "finalize");
        items.put(1, "finalized");
        RecordedState.assertQueuesAreOrderedByName(cluster, 1);
    }
}
