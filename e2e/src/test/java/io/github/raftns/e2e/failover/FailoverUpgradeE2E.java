package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.MemberSummary;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Rolls a cluster of the former release to the present code under a real pair of brokers in controller mode and a producer.
 * The master is killed after each node, so that each release elects one while the other release runs beside it. The
 * first run builds that release from the repository's history.
 */
@Tag(Group.COMPAT)
@Timeout(1_200)
final class FailoverUpgradeE2E {
    private static final FormerRelease FORMER = FormerRelease.latest();

    @Test
    void mastersAreReplacedDuringAndAfterTheUpgradeAndNoAcknowledgedMessageIsLost() throws Exception {
        try (Lab lab = Lab.open("failover-upgrade", Duration.ofMinutes(20))) {
            RaftnsCluster cluster = RaftnsCluster.startRelease(
                    lab, 3, new ReadyzLeaderLookup(), RaftnsNode.WITH_CONTROLLER, FORMER.nodeClassPath());
            Lifecycle.awaitVoters(cluster);
            GroupTraffic traffic = GroupTraffic.start(lab, cluster, OtherRelease.V5_5_1, 2, cluster.controllers());
            List<RaftnsNode> nodes = cluster.nodes();

            upgrade(traffic, nodes.get(0));
            replaceMaster(traffic, nodes.get(0));
            upgrade(traffic, nodes.get(1));
            assertThat(releases(cluster)).containsOnlyOnce(FORMER.version());
            replaceMaster(traffic, nodes.get(2));
            upgrade(traffic, nodes.get(2));
            assertThat(releases(cluster)).doesNotContain(FORMER.version());
            replaceMaster(traffic, nodes.get(2));

            traffic.assertNothingLost();
            Lifecycle.verifyDeep(lab, cluster);
            assertThat(nodes)
                    .allSatisfy(node -> assertThat(Lifecycle.setAside(node)).isEmpty());
        }
    }

    /** The restart of a node must cause no election. */
    private static void upgrade(GroupTraffic traffic, RaftnsNode node) throws InterruptedException {
        int epoch = traffic.group().awaitInSync().getMasterEpoch();
        node.process().restartWith(TestJvm.classPath(), WAIT_LIMIT);
        Lifecycle.awaitVoters(traffic.cluster());
        traffic.awaitSends();

        assertThat(traffic.group().awaitInSync().getMasterEpoch()).isEqualTo(epoch);
    }

    private static void replaceMaster(GroupTraffic traffic, RaftnsNode leader) throws InterruptedException {
        traffic.cluster().transferLeadership(leader, WAIT_LIMIT);
        ControlledGroup group = traffic.group();
        FailoverStatus before = group.awaitInSync();
        StockBroker master = group.masterIn(before);

        master.process().kill();
        group.awaitStatus("another master", now -> now.getMasterId() != before.getMasterId());
        master.process().restart();
        traffic.awaitSends();

        assertThat(group.masterIn(group.awaitInSync())).isNotSameAs(master);
    }

    private static List<String> releases(RaftnsCluster cluster) {
        return await("the release of every member")
                .atMost(WAIT_LIMIT)
                .until(
                        () -> Lifecycle.awaitVoters(cluster).getMembersList().stream()
                                .map(MemberSummary::getVersion)
                                .toList(),
                        versions -> !versions.contains(""));
    }
}
