package io.github.raftns.e2e.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.testkit.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs a pair whose {@code brokerIP1} is an IPv6 address without brackets, as rocketmq-operator writes it. */
@Tag(Group.FAULTS)
@Timeout(600)
final class Ipv6FailoverE2E {
    private static final Pattern NOTICE = Pattern.compile("Receive notifyBrokerRoleChanged request");

    @Test
    void theSlaveOfAKilledMasterIsToldOfItsElectionAndRoutesKeepTheTextOfItsAddress() throws Exception {
        try (Lab lab = Lab.open("ipv6-failover")) {
            RaftnsCluster cluster = GroupTraffic.startNodes(lab, 1);
            BrokerSpec spec = ControlledGroup.replicaOf(
                            BrokerSpec.master(RocketmqVersion.V5_5_0, "orders", cluster.nameServers()),
                            cluster.controllers())
                    .with("registerNameServerPeriod", "10000")
                    .withFlag("-Djava.net.preferIPv4Stack=false");
            List<StockBroker> pair = new ArrayList<>();
            while (pair.size() < 2) {
                pair.add(StockBroker.startWithTopics(lab, spec, List.of(spec.name()), "::1", List.of()));
            }
            ControlledGroup group = new ControlledGroup(spec.name(), pair, cluster.controllers());
            GroupTraffic traffic = GroupTraffic.start(lab, cluster, group);
            StockBroker master = group.masterIn(group.awaitInSync());
            StockBroker slave = pair.get(1 - pair.indexOf(master));
            long notices = slave.linesLogged(NOTICE);

            master.process().kill();

            slave.awaitLogged(NOTICE, notices + 1, AgentScenario.TIMEOUT);
            traffic.awaitSends();
            traffic.assertNothingLost();
            assertThat(RawClient.route(cluster.addresses().get(0), group.name(), AgentScenario.TIMEOUT)
                            .body())
                    .contains("\"0\":\"::1:" + slave.address().port() + "\"");
        }
    }
}
