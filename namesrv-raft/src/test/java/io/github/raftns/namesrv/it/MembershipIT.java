package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the commands that change the members and the leader of a running cluster. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MembershipIT {
    @AutoClose
    private Cluster cluster;

    private Operator operator;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, Map.of());
        operator = new Operator(cluster);
    }

    @Test
    void aLearnerServesAndForwardsAndCanWinAnElectionOncePromoted() throws IOException {
        Items items = new Items(cluster, "replica");
        int learner = operator.add("--replica");
        cluster.stabilise();
        assertThat(operator.member(learner).getHeldRole()).isEqualTo("replica");
        assertThat(operator.run("status")).contains("REPLICA");
        assertThat(operator.fail("leader", "transfer", Integer.toString(learner)))
                .contains("not a voter");
        items.put(learner, "forwarded");
        assertThat(cluster.broker("at-replica")
                        .withTopics("AtReplica")
                        .register(learner)
                        .code())
                .isZero();
        items.healAndVerify();
        cluster.route("AtReplica");

        operator.run("member", "promote", Integer.toString(learner));
        cluster.stabilise();
        operator.assertAllVote();
        assertThat(cluster.disk(learner).setAside()).isEmpty();
        operator.remove(followerOtherThan(learner));
        cluster.stabilise();
        if (cluster.leads(learner)) {
            operator.run("leader", "transfer");
            cluster.stabilise();
        }

        // Only the promoted node has the last entry, so no other can win.
        int leader = cluster.leader();
        int lagging = followerOtherThan(learner);
        cluster.kill(lagging);
        items.put(leader, "last");
        cluster.kill(leader);
        cluster.start(lagging);
        assertThat(cluster.leader()).isEqualTo(learner);
        cluster.start(leader);
        items.healAndVerify();
    }

    @Test
    void aRemovalThatWouldCostTheQuorumIsRefused() throws IOException {
        List<Integer> followers = cluster.followers();
        String dead = followers.get(0).toString();
        cluster.kill(followers.get(0));

        assertThat(operator.fail("member", "remove", followers.get(1).toString()))
                .contains("would cost the quorum", "[" + dead + "]");
        assertThat(operator.fail("leader", "transfer", dead)).contains("does not answer");
        assertThat(operator.fail("member", "remove", "stranger")).contains("not a member");
        Items items = new Items(cluster, "refused");
        items.put(followers.get(1), "after");
        cluster.start(followers.get(0));
        items.healAndVerify();
        operator.assertAllVote();
    }

    @Test
    void theLeadershipMovesToTheNamedVoterOrToAnyOther() {
        int named = cluster.followers().get(0);
        operator.run("leader", "transfer", Integer.toString(named));
        assertThat(cluster.leader()).isEqualTo(named);

        operator.run("leader", "transfer");
        assertThat(cluster.leader()).isNotEqualTo(named);
        cluster.healAndVerify();
    }

    private int followerOtherThan(int node) {
        return cluster.followers().stream()
                .filter(follower -> follower != node)
                .findFirst()
                .orElseThrow();
    }
}
