package io.github.raftns.e2e.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.testkit.Group;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the remedy that the manual gives for lost messages: three replicas with {@code minInSyncReplicas=2}. */
@Tag(Group.FAULTS)
@Timeout(900)
final class MinInSyncReplicasE2E {
    /** These take 20 s or more, which is longer than the master needs to drop both slaves from its SyncStateSet. */
    private static final int SENDS_WITHOUT_SLAVES = 400;

    @Test
    void aMasterWithoutSlavesAcknowledgesNothingSoItsDeathLosesNothing() throws Exception {
        try (Lab lab = Lab.open("min-in-sync")) {
            RaftnsCluster cluster = GroupTraffic.startNodes(lab, 1);
            BrokerSpec spec = BrokerSpec.master(OtherRelease.V5_5_1, "orders", cluster.nameServers())
                    .with("registerNameServerPeriod", "10000")
                    .with("minInSyncReplicas", "2");
            ControlledGroup group = ControlledGroup.start(lab, spec, 3, cluster.controllers());
            GroupTraffic traffic = GroupTraffic.start(lab, cluster, group);
            StockBroker master = group.masterIn(group.awaitInSync());
            List<StockBroker> slaves =
                    group.brokers().stream().filter(broker -> broker != master).toList();

            slaves.get(0).process().kill();
            traffic.awaitSends();
            slaves.get(1).process().kill();
            long aloneMillis = System.currentTimeMillis();
            AgentScenario.awaitState(
                    traffic.producer(),
                    "sends to the lone master",
                    () -> AgentScenario.sendsSince(traffic.producer(), group.name(), aloneMillis)
                                    .size()
                            >= SENDS_WITHOUT_SLAVES);
            master.process().kill();
            assertThat(AgentScenario.sendsSince(traffic.producer(), group.name(), aloneMillis))
                    .allMatch(Send::failed);

            group.brokers().forEach(broker -> broker.process().restart());
            FailoverStatus before = group.awaitInSync();
            traffic.awaitSends();
            group.masterIn(before).process().kill();
            group.awaitStatus("a new epoch", now -> now.getMasterEpoch() > before.getMasterEpoch());
            traffic.awaitSends();
            traffic.assertNothingLost();
        }
    }
}
