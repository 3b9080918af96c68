package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static io.github.raftns.e2e.it.BrokerScenario.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Figures;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Loses the site with two nodes and the only broker, under {@code raft.withoutQuorum=follow-brokers} and beside stock. */
@Tag(Group.FAULTS)
@Timeout(600)
final class LostMajorityE2E {
    private static final RocketmqVersion VERSION = RocketmqVersion.V5_5_0;

    @Test
    void aNewBrokerGetsMessagesThroughTheLastNodeAndKeepsThemWhenTheOthersReturn() throws Exception {
        try (Lab lab = Lab.open("lost-majority")) {
            RaftnsCluster cluster = RaftnsCluster.start(
                    lab, 3, new ReadyzLeaderLookup(), Map.of("raft.withoutQuorum", "follow-brokers"));
            StockNameServer stock = StockNameServer.start(lab, VERSION);
            stock.awaitReady();
            cluster.awaitReady(WAIT_LIMIT);
            String all = cluster.nameServers() + ";" + stock.address();
            StockBroker old = startBroker(lab, "broker-a", all);
            BrokerScenario.awaitTopic(cluster.nodes(), TOPIC);
            Map<String, StockApplication> producers = Map.of(
                    "stock",
                    startProducer(
                            lab, ApplicationSpec.of("5.5.1", stock.address().toString())),
                    "raftns, client of the last node",
                    startProducer(
                            lab,
                            ApplicationSpec.of(
                                    "5.5.1", cluster.nodes().get(0).address().toString())),
                    "raftns, client of any node",
                    startProducer(lab, ApplicationSpec.of("5.5.1", cluster.nameServers())),
                    "raftns with the agent",
                    startProducer(
                            lab,
                            ApplicationSpec.of("5.5.1", cluster.nameServers()).withAgent()));
            RaftnsNode last = cluster.nodes().get(0);

            cluster.without(last).killAll();
            old.process().kill();
            long lostMillis = System.currentTimeMillis();
            StockBroker fresh = startBroker(lab, "broker-b", all);

            Figures figures = new Figures("lost-majority");
            producers.forEach((name, producer) -> figures.time(
                    name,
                    "from the loss to the first message at the new broker",
                    Duration.ofMillis(awaitSend(producer, "broker-b").endMillis() - lostMillis)));
            assertThat(Ns.run(lab, cluster, "status").output()).contains("routes are provisional");

            assertThat(last.metricsText()).contains("raftns_isolation_closed_total 0");

            cluster.without(last).restartAll();
            await("the end of the provisional routes").atMost(WAIT_LIMIT).until(() -> {
                assertThat(RawClient.route(last.address(), TOPIC, WAIT_LIMIT).body())
                        .contains(fresh.address().toString());
                return last.metricsText().contains("raftns_routes_provisional 0");
            });
            Lifecycle.awaitVoters(cluster);
            Lifecycle.verifyDeep(lab, cluster);
            BrokerScenario.everyNodeHasTheRoute(cluster, fresh);
            producers.forEach((name, producer) -> {
                long recovered = awaitSend(producer, "broker-b").endMillis();
                figures.count(
                        name,
                        "sends that failed after that",
                        producer.sends().stream()
                                .filter(send -> send.failed() && send.startMillis() > recovered)
                                .count());
                figures.round(name, 1, producer.sends().size() + " sends");
            });
        }
    }

    private static StockBroker startBroker(Lab lab, String name, String nameServers)
            throws IOException, InterruptedException {
        StockBroker broker = StockBroker.start(lab, BrokerSpec.master(VERSION, name, nameServers));
        broker.awaitReady();
        BrokerScenario.createTopic(broker, TOPIC);
        return broker;
    }

    private static StockApplication startProducer(Lab lab, ApplicationSpec spec) throws InterruptedException {
        StockApplication producer = AgentScenario.startReady(lab, spec.sending(SendMode.SYNC, TOPIC, 5));
        awaitSend(producer, "broker-a");
        return producer;
    }

    private static Send awaitSend(StockApplication producer, String broker) {
        return await("a message for " + broker)
                .atMost(WAIT_LIMIT)
                .until(
                        () -> producer.sends().stream()
                                .filter(send -> !send.failed() && send.broker().equals(broker))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }
}
