package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what a node does on data of feature level 4 while no leader can raise that level. */
@Timeout(180)
class LowestLevelIT {
    private static final Map<String, String> SETTINGS = Map.of(
            "raft.clusterId", "f4000000-0000-4000-8000-000000000003",
            "raft.maxStaleness", "2s",
            "raft.withoutQuorum", "follow-brokers");

    @TempDir
    Path directory;

    @Test
    void aNodeWithoutALeaderServesItsStoredStateOnlyAtTheLowestLevelOrAbove() throws IOException {
        try (Cluster old = prepare("0.5.0");
                Cluster recent = prepare("0.6.0")) {
            old.start(2);
            old.awaitWaiting(2, "feature level 4", "no leader to raise it");

            recent.start(3); // JRaft allows each peer once in a JVM
            recent.awaitServing(3);

            old.awaitWaiting(2, "feature level 4");
        }
    }

    @Test
    void aNodeLeavesItsFilesAloneUntilTheMemberThatLacksTheLowestLevelIsStopped() throws IOException {
        try (Cluster cluster = prepare("0.5.0")) {
            SortedMap<String, String> recorded = cluster.disk(2).checksums();
            cluster.start(1, /* featureLevel= */ 4);
            cluster.awaitWaiting(1, "feature level 4");

            cluster.start(2);
            cluster.start(3);

            cluster.awaitWaiting(2, "node 1 runs release", "stop all nodes");
            cluster.awaitWaiting(3, "node 1 runs release", "stop all nodes");
            assertThat(cluster.disk(2).checksums()).isEqualTo(recorded);

            cluster.stop(1);
            RecordedState.assertServed(cluster, 2);
            RecordedState.assertServed(cluster, 3);
        }
    }

    private Cluster prepare(String release) throws IOException {
        Cluster cluster = Cluster.prepare(directory.resolve(release), 3, SETTINGS);
        for (int node : cluster.numbers()) {
            cluster.disk(node).unpack("release-" + release + "/cluster-node-" + node);
        }
        return cluster;
    }
}
