package io.github.raftns.it;

import static io.github.raftns.it.AgentScenario.TIMEOUT;
import static io.github.raftns.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.it.AgentScenario.awaitState;
import static io.github.raftns.it.AgentScenario.startReady;
import static io.github.raftns.it.BrokerScenario.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Pauses one of two stock brokers under a node that never fences, so only the agent's own evidence can move the sends.
 * {@code SickBrokerE2E} has the other clients and faults, and the times.
 */
@Timeout(600)
final class SickBrokerIT {
    private static final String AVOIDING = "raftns_broker_avoiding_applications{broker=\"broker-b\"}";

    @Test
    void anApplicationAvoidsAPausedBrokerTellsItsNodeAndUsesItAgain() throws Exception {
        try (Lab lab = Lab.open("sick-broker")) {
            RaftnsCluster cluster =
                    RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup(), Map.of("raft.fenceAfter", "0s"));
            cluster.awaitReady(TIMEOUT);
            RaftnsNode node = cluster.nodes().get(0);
            StockBroker a = start(lab, "broker-a", cluster);
            StockBroker b = start(lab, "broker-b", cluster);
            BrokerScenario.awaitRegistered(a, cluster);
            BrokerScenario.awaitRegistered(b, cluster);
            StockApplication application = startReady(
                    lab,
                    ApplicationSpec.of("4.7.1", cluster.nameServers())
                            .withAgent()
                            .readingMBean()
                            .sending(SendMode.SYNC, TOPIC, 20));
            awaitSendsTo(application, TOPIC, "broker-a", "broker-b");

            b.process().pause();

            // The client by itself would go on failing half of its sends.
            awaitSendsTo(application, TOPIC, "broker-a");
            awaitState(
                    application,
                    "the MBean",
                    () -> application.status("AvoidedBrokers").contains("broker-b"));
            await("the report").atMost(TIMEOUT).until(() -> node.meters().of(AVOIDING) == 1);

            b.process().resume();

            awaitSendsTo(application, TOPIC, "broker-a", "broker-b");
            await("the next report").atMost(TIMEOUT).until(() -> node.meters().of(AVOIDING) == 0);
            assertThat(application.agentLog())
                    .anyMatch(line -> line.contains("raftns-agent avoids broker-b at " + b.address()))
                    .anyMatch(line -> line.contains("no longer avoids broker-b"))
                    .noneMatch(line -> line.contains("could not"));
        }
    }

    private static StockBroker start(Lab lab, String name, RaftnsCluster cluster) throws InterruptedException {
        return StockBroker.startWithTopics(
                lab, BrokerSpec.master(RocketmqVersion.V5_5_0, name, cluster.nameServers()), List.of(TOPIC));
    }
}
