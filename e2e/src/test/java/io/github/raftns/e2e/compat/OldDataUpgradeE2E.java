package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.testkit.Group;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Takes the data of every recorded format through the former release to the present code, node by node. Where that
 * data is below the lowest feature level, the upgrade is first begun without {@code ns upgrade finalize}.
 * {@code ReleasedDataIT} has the other way, on which all nodes stop.
 */
@Tag(Group.COMPAT)
@Timeout(1_200)
final class OldDataUpgradeE2E {
    @AutoClose
    private final Lab lab = Lab.open("old-data-upgrade", Duration.ofMinutes(20));

    private RaftnsCluster cluster;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "format-1, f1000000-0000-4000-8000-000000000003, 1",
        "release-0.2.0, f2000000-0000-4000-8000-000000000003, 1",
        "release-0.3.0, f3000000-0000-4000-8000-000000000003, 2",
        "release-0.4.0, f4000000-0000-4000-8000-000000000003, 3",
        "release-0.5.0, f4000000-0000-4000-8000-000000000003, 4",
        "release-0.6.0, f4000000-0000-4000-8000-000000000003, 5",
        "release-0.7.0, f4000000-0000-4000-8000-000000000003, 5"
    })
    void recordedDataGoesThroughTheFormerRelease(String recording, String clusterId, int level) throws Exception {
        cluster = RecordedCluster.prepare(lab, recording, clusterId, formerRelease());
        cluster.restartAll();
        assertThat(Lifecycle.awaitVoters(cluster).getFeatureLevel()).isEqualTo(level);

        if (level < Membership.LOWEST_FEATURE_LEVEL) {
            beginWithoutFinalizing(level);
        }
        upgradeAll();

        RecordedCluster.assertServed(cluster);
    }

    /** The former release founds a cluster at level 1 if a listed node is silent. */
    @Test
    void aClusterThatAMajorityOfTheFormerReleaseFoundedIsFinalizedFirst() throws Exception {
        Map<String, String> settings = Map.of("raft.bootstrap", "majority");
        cluster = RaftnsCluster.startRelease(lab, 3, new ReadyzLeaderLookup(), settings, formerRelease());
        RaftnsNode late = cluster.nodes().getLast();
        Lifecycle.wipe(late);
        cluster.without(late).awaitReady(WAIT_LIMIT);
        late.process().restart();
        assertThat(Lifecycle.awaitVoters(cluster).getFeatureLevel()).isOne();

        beginWithoutFinalizing(1);
        upgradeAll();

        assertThat(Lifecycle.keys(cluster)).contains("meanwhile");
    }

    /** The new node waits and can go back. The others go on, also with a second new node, and finalizing ends the wait. */
    private void beginWithoutFinalizing(int level) throws Exception {
        RaftnsNode leader = cluster.awaitLeader(WAIT_LIMIT);
        List<RaftnsNode> followers = cluster.without(leader).nodes();
        startAndAwaitTheAdvice(followers.getFirst(), leader, level);
        followers.getFirst().process().restartWith(formerRelease(), WAIT_LIMIT);
        assertThat(Lifecycle.awaitVoters(cluster).getFeatureLevel()).isEqualTo(level);

        for (RaftnsNode follower : followers) {
            startAndAwaitTheAdvice(follower, leader, level);
        }
        try (NameServerClient client = NameServerClient.connect(leader.address().toString())) {
            Lifecycle.put(client, "meanwhile");
        }
        ChildProcess finalize = Ns.start(lab, leader.address().toString(), "upgrade", "finalize");
        // It raises the level as far as the leader's release allows, and says that the upgrade is not finished.
        assertThat(finalize.awaitExit(WAIT_LIMIT)).as("%s", finalize).isOne();
        finalize.awaitLine("its result", line -> line.contains("the feature level stays at 5"), WAIT_LIMIT);
        Lifecycle.awaitVoters(cluster);
    }

    private static void startAndAwaitTheAdvice(RaftnsNode node, RaftnsNode leader, int level)
            throws InterruptedException {
        node.process().restartWith(TestJvm.classPath(), WAIT_LIMIT);
        await().atMost(WAIT_LIMIT)
                .untilAsserted(() -> assertThat(node.readiness())
                        .contains(
                                "feature level " + level, "ns upgrade finalize", "on the host of node " + leader.id()));
        await("the node to follow").atMost(WAIT_LIMIT).until(() -> {
            long committed = leader.meters().appliedIndex();
            return node.meters().appliedIndex() >= committed;
        });
        assertThat(node.isReady()).isFalse();
        assertThatThrownBy(
                        () -> new Socket(node.address().host(), node.address().port()).close())
                .isInstanceOf(ConnectException.class);
    }

    private void upgradeAll() throws InterruptedException {
        for (RaftnsNode node : cluster.nodes()) {
            node.process().restartWith(TestJvm.classPath(), WAIT_LIMIT);
            assertThat(Lifecycle.awaitVoters(cluster).getFeatureLevel()).isEqualTo(Membership.LOWEST_FEATURE_LEVEL);
        }
        Lifecycle.verifyDeep(lab, cluster);
        assertThat(cluster.nodes())
                .flatMap(Lifecycle::setAside)
                .allMatch(folder -> folder.getFileName().toString().endsWith("format-1"));
    }

    private static String formerRelease() throws InterruptedException {
        return FormerRelease.latest().nodeClassPath();
    }
}
