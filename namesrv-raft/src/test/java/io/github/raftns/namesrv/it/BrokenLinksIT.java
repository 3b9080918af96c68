package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.lifecycle.NodeLifecycle;
import io.github.raftns.testkit.CapturedLog;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

/** Checks the faults of links that Raft alone does not notice. */
@Tag(Group.SLOW)
@Timeout(180)
class BrokenLinksIT {
    @TempDir
    Path directory;

    @Test
    void aLeaderThatItsFollowersCannotCallHandsOverAndSaysWhy() throws IOException {
        try (CapturedLog log = new CapturedLog(NodeLifecycle.class);
                Cluster cluster = Cluster.start(directory, Map.of())) {
            Items items = new Items(cluster, "items");
            int former = cluster.leader();

            cluster.cutCallsTo(former);

            cluster.others(former).forEach(node -> items.put(node, "through " + node));
            assertThat(cluster.leader()).isNotEqualTo(former);
            Cluster.await(Cluster.WAIT_LIMIT.plusMinutes(1))
                    .untilAsserted(() -> assertThat(cluster.status(former).getWarningsList())
                            .anyMatch(line -> line.contains("cannot call this node")));
            assertThat(cluster.status(former).getTroublesList()).noneMatch(line -> line.contains("cannot call"));
            assertThat(cluster.counter(former, "raftns_unreachable")).isEqualTo(1);
            assertThat(cluster.others(former)).allMatch(node -> cluster.counter(node, "raftns_unreachable") == 0);
            assertThat(log.messages(Level.WARN))
                    .anyMatch(line -> line.matches("event=unreachable node=" + former + " .*cannot call this node.*"));
            items.healAndVerify();
        }
    }

    @Test
    void aRestartedLearnerOfOneVoterServesWithoutAWriteAndNoticesThatTheVoterIsLost() throws IOException {
        try (Cluster cluster = Cluster.start(directory, 1, Map.of())) {
            Items items = new Items(cluster, "items");
            int learner = new Operator(cluster).add("--replica");
            cluster.awaitReady(learner);
            items.put(learner, "item");

            cluster.kill(learner);
            cluster.start(learner);
            cluster.awaitReady(learner);
            items.assertAllOn(learner);

            cluster.kill(1);
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() ->
                            assertThat(cluster.status(learner).getLeaderId()).isEmpty());
        }
    }
}
