package io.github.raftns.e2e.it;

import static io.github.raftns.e2e.it.AgentScenario.TIMEOUT;
import static io.github.raftns.e2e.it.AgentScenario.awaitAllConsumed;
import static io.github.raftns.e2e.it.AgentScenario.awaitLeft;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static io.github.raftns.e2e.it.BrokerScenario.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs a 4.7.1 application with {@code -javaagent} on three nodes and a stock broker. The client's own timers are off, and
 * it never leaves a hung node by itself, so only the agent can make this test end. {@code e2e.agent} has the other cases.
 */
@Timeout(600)
final class AgentIT {
    @Test
    void anOldClientLeavesAHungNodeAndItsConsumerLearnsOfANewTopic() throws Exception {
        try (Lab lab = Lab.open("agent")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, BrokerScenario.NODES, new ReadyzLeaderLookup());
            cluster.awaitReady(TIMEOUT);
            StockBroker broker = BrokerScenario.awaitRegistered(
                    StockBroker.start(
                            lab, BrokerSpec.master(RocketmqVersion.V4_9_7, "broker-a", cluster.nameServers())),
                    cluster);
            RaftnsNode hung = cluster.nodes().get(0);
            List<RaftnsNode> others = cluster.without(hung).nodes();
            StockApplication consumer = startReady(
                    lab,
                    ApplicationSpec.of("4.7.1", cluster.nameServers())
                            .withAgent()
                            .withFlags("-XX:+BytecodeVerificationRemote")
                            .withoutTimers()
                            .startingOn(hung.address().toString())
                            .consuming(ConsumeMode.PUSH, TOPIC, "lab-group"));

            hung.process().pause();
            awaitLeft(consumer, hung.address().toString());
            await("a watch on another node")
                    .atMost(TIMEOUT)
                    .until(() -> isWatched(others.get(0)) || isWatched(others.get(1)));
            hung.process().kill(); // or the broker would wait for it whenever it registers
            BrokerScenario.createTopic(broker, TOPIC);
            BrokerScenario.awaitTopic(others, TOPIC);
            StockApplication producer = startReady(
                    lab,
                    ApplicationSpec.of("4.7.1", cluster.without(hung).nameServers())
                            .sending(SendMode.SYNC, TOPIC, 20));

            awaitSendsTo(producer, TOPIC, "broker-a");
            awaitAllConsumed(producer, consumer);
            assertThat(consumer.agentLog())
                    .filteredOn(line -> line.contains("is active"))
                    .singleElement()
                    .asString()
                    .contains("for RocketMQ client 4.7.1");
        }
    }

    private static boolean isWatched(RaftnsNode node) throws InterruptedException {
        return node.meters().of("raftns_watched_topics") > 0;
    }
}
