package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the faults of links that Raft alone does not notice. */
@Tag(Group.SLOW)
@Timeout(180)
class BrokenLinksIT {
    @TempDir
    Path directory;

    @Test
    void aLeaderThatItsFollowersCannotCallHandsOverAndSaysWhy() throws IOException {
        try (Cluster cluster = Cluster.start(directory, Map.of())) {
            Items items = new Items(cluster, "items");
            int former = cluster.leader();

            cluster.cutCallsTo(former);

            cluster.others(former).forEach(node -> items.put(node, "through " + node));
            assertThat(cluster.leader()).isNotEqualTo(former);
            assertThat(new Operator(cluster).fail("status")).contains("cannot call this node");
            items.healAndVerify();
        }
    }

    @Test
    void aRestartedReplicaOfOneVoterServesWithoutAWriteAndNoticesThatTheVoterIsLost() throws IOException {
        try (Cluster cluster = Cluster.start(directory, 1, Map.of())) {
            Items items = new Items(cluster, "items");
            int replica = new Operator(cluster).add("--replica");
            cluster.awaitReady(replica);
            items.put(replica, "item");

            cluster.kill(replica);
            cluster.start(replica);
            cluster.awaitReady(replica);
            items.assertAllOn(replica);

            cluster.kill(1);
            Cluster.await(Cluster.PATIENCE)
                    .untilAsserted(() ->
                            assertThat(cluster.status(replica).getLeaderId()).isEmpty());
        }
    }
}
