package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static io.github.raftns.e2e.it.BrokerScenario.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.testkit.Group;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Starts a second real master from a copy of the first one's configuration, under default settings. */
@Tag(Group.FAULTS)
@Timeout(600)
final class SecondMasterE2E {
    @Test
    void theFirstKeepsTheIdAndGetsItBackAfterAPauseAndARestart() throws Exception {
        try (Lab lab = Lab.open("second-master")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, 3, new ReadyzLeaderLookup());
            cluster.awaitReady(WAIT_LIMIT);
            StockBroker first = start(lab, cluster, OtherRelease.V5_3_3).awaitRegistered(cluster.addresses());
            ApplicationSpec client = BrokerScenario.client(RocketmqVersion.V5_5_0, cluster.nameServers())
                    .pollingEverySecond();
            StockApplication consumer =
                    AgentScenario.startReady(lab, client.consuming(ConsumeMode.PUSH, TOPIC, "readers"));
            StockApplication producer = BrokerScenario.startProducer(lab, client, TOPIC);

            StockBroker second = start(lab, cluster, OtherRelease.V5_5_1);
            await("the refusal")
                    .atMost(WAIT_LIMIT)
                    .until(
                            () -> Ns.run(lab, cluster, "status").output(),
                            status -> status.contains("either may hold unread messages"));
            RaftnsNode formerLeader = BrokerScenario.killLeader(cluster);
            RaftnsCluster running = cluster.without(formerLeader);
            RaftnsNode leader = running.awaitLeader(WAIT_LIMIT);
            await("the next leader's refusal")
                    .atMost(WAIT_LIMIT)
                    .until(() -> leader.metricsText().contains("raftns_broker_conflicts_total{result=\"refused\"} 1"));
            AgentScenario.awaitAllConsumed(producer, consumer);
            assertThat(leader.metricsText()).contains("raftns_broker_conflicts_total{result=\"taken_over\"} 0");

            first.process().pause();
            awaitMaster(running, second);
            first.process().resume();
            awaitMaster(running, first);

            first.process().terminate(WAIT_LIMIT);
            awaitMaster(running, second);
            first.process().restart();
            awaitMaster(running, first);

            String order = second.address() + ";" + first.address();
            BrokerScenario.printsAndSucceeds(
                    Ns.run(lab, running, "kv", "get", "MASTER_ORDER", "broker-a"),
                    first.address() + ";" + second.address());
            assertThat(Ns.run(lab, running, "kv", "put", "MASTER_ORDER", "broker-a", order)
                            .code())
                    .isZero();
            awaitMaster(running, second);
        }
    }

    private static StockBroker start(Lab lab, RaftnsCluster cluster, OtherRelease release) throws InterruptedException {
        BrokerSpec spec =
                BrokerSpec.master(release, "broker-a", cluster.nameServers()).with("registerNameServerPeriod", "10000");
        return StockBroker.startWithTopics(lab, spec, List.of(TOPIC));
    }

    private static void awaitMaster(RaftnsCluster cluster, StockBroker master) {
        for (RaftnsNode node : cluster.nodes()) {
            await("the route to " + master.address())
                    .atMost(WAIT_LIMIT)
                    .until(() -> RawClient.route(node.address(), TOPIC, WAIT_LIMIT)
                            .body()
                            .contains(master.address().toString()));
        }
    }
}
