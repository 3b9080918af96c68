package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.node.TestNodes;
import io.github.raftns.namesrv.replication.RaftReplication;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a node that is short of disk space gives up the leadership and keeps serving. */
@Timeout(180)
class FreeSpaceIT {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @TempDir
    Path temporary;

    @Test
    void aNodeShortOfSpaceHandsALeadershipThatItWasGivenBackAndGoesOnServing() throws Exception {
        try (Cluster cluster = Cluster.start(temporary, Map.of())) {
            int leader = cluster.leader();
            int little = cluster.others(leader).get(0);
            int third = cluster.others(leader).get(1);
            cluster.stop(little);
            long more = Files.getFileStore(temporary).getUsableSpace() + (1L << 40);
            cluster.configure(little, "raft.minFreeBytes", Long.toString(more));
            cluster.start(little);
            cluster.awaitServing(little);
            cluster.kill(third); // so that the one without space is the only one to take the leadership
            leader = cluster.leaderOtherThan(little);
            long term = cluster.readiness(leader).term();

            int back = leader;
            Awaitility.await().atMost(Cluster.WAIT_LIMIT).pollInterval(SECOND).until(() -> {
                if (cluster.leads(back) && cluster.readiness(back).term() == term) {
                    give(TestNodes.replication(cluster.node(back)));
                }
                return cluster.leads(back) && cluster.readiness(back).term() >= term + 2;
            });
            assertThat(cluster.readiness(little).ready()).isFalse();
            assertThat(cluster.status(little).getTroublesList())
                    .containsExactly(cluster.readiness(little).why());
            assertThat(cluster.readiness(little).why()).contains("less than raft.minFreeBytes=" + more);
            assertThat(cluster.node(little).serving().toCompletableFuture()).isCompleted();
        }
    }

    /** JRaft picks whoever has most of the log: after a write not the node that was killed. */
    private static void give(RaftReplication leader) {
        var ignored = leader.proposer()
                .propose(new PutKv(new KvKey(new KvNamespace("n"), "k"), new KvValue("v")), Origin.NONE)
                .toCompletableFuture()
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
        leader.giveLeadershipUp();
    }
}
