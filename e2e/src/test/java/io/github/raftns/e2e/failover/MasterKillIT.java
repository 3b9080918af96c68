package io.github.raftns.e2e.failover;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kills the master of two stock brokers under three nodes and a producer. {@link FailoverRoundsE2E} has the other faults and releases. */
@Timeout(600)
final class MasterKillIT {
    @Test
    void theSlaveBecomesTheMasterAndHasEveryAcknowledgedMessage() throws Exception {
        try (Lab lab = Lab.open("master-kill")) {
            RaftnsCluster cluster = GroupTraffic.startNodes(lab, 3, Map.of("raft.electionTimeout", "3s"));
            GroupTraffic traffic = GroupTraffic.start(lab, cluster, RocketmqVersion.V5_5_0, 2, cluster.controllers());
            ControlledGroup group = traffic.group();
            FailoverStatus before = group.awaitInSync();

            group.masterIn(before).process().kill();

            group.awaitStatus("a new epoch", now -> now.getMasterEpoch() > before.getMasterEpoch());
            traffic.awaitSends();
            traffic.assertNothingLost();
        }
    }
}
