package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts nodes on the directories in {@code format-1}, whose README says what they hold. */
@Timeout(180)
class MigrationIT {
    private static final String CLUSTER_ID = "f1000000-0000-4000-8000-000000000003";
    private static final String SINGLE_NODE_ID = "57c0fdcd-c8c1-42e9-839f-b3671d874e88";

    @TempDir
    Path directory;

    private final Map<Integer, Map<String, String>> originals = new HashMap<>();

    @Test
    void aMajorityMigratesFromTheLongestLogAndTheThirdNodeJoinsLater() throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, 3, Map.of("raft.clusterId", CLUSTER_ID))) {
            for (int node : cluster.numbers()) {
                unpack(cluster, node, "cluster-node-" + node);
            }
            cluster.start(1); // it lacks the last eight entries
            cluster.awaitWaiting(1, "the migration from format 1 needs a majority");
            assertThat(cluster.disk(1).checksums()).isEqualTo(originals.get(1));

            cluster.start(2);
            assertMigrated(cluster, 1, CLUSTER_ID);
            assertMigrated(cluster, 2, CLUSTER_ID);
            Items items = new Items(cluster, "migrated");
            items.put(1, "before-node-3");

            cluster.start(3);
            assertMigrated(cluster, 3, CLUSTER_ID);
            items.healAndVerify();
            new Operator(cluster).assertAllVote();
        }
    }

    @Test
    void aSingleNodeMigratesOnceAndKeepsTheClusterIdThatItChose() throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, 1, Map.of())) {
            cluster.files().unset(1, "raft.clusterId");
            unpack(cluster, 1, "single-node");
            cluster.start(1);
            assertMigrated(cluster, 1, SINGLE_NODE_ID);
            Items items = new Items(cluster, "migrated");
            items.put(1, "new");

            cluster.stop(1);
            cluster.start(1);
            assertMigrated(cluster, 1, SINGLE_NODE_ID);
            items.healAndVerify();
        }
    }

    private void unpack(Cluster cluster, int node, String archive) throws IOException {
        cluster.disk(node).unpack("format-1/" + archive);
        originals.put(node, cluster.disk(node).checksums());
    }

    private void assertMigrated(Cluster cluster, int node, String clusterId) throws IOException {
        RecordedState.assertServed(cluster, node);
        assertThat(cluster.status(node).getConfiguredClusterId()).isEqualTo(clusterId);
        assertThat(cluster.disk(node).setAsideSince(List.of()).checksums()).isEqualTo(originals.get(node));
    }
}
