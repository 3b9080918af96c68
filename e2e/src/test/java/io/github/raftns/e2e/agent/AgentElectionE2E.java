package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.TIMEOUT;
import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.awaitWithin;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Kills a master. The agent withholds a route that has none or only an acting slave, and must still push one with a new
 * master. The clients have no timers.
 */
@Tag(Group.FAULTS)
@Timeout(300)
final class AgentElectionE2E {
    private static final String TOPIC = "orders";
    private static final String GROUP = "dledger";

    @Test
    void producersReachTheNewMasterAtOnceAfterATimeWithoutOne() throws Exception {
        try (Lab lab = Lab.open("agent-election")) {
            RaftnsCluster cluster = TwoBrokers.startCluster(lab, 1);
            List<StockBroker> group = start(
                    lab,
                    cluster,
                    TwoBrokers.master(GROUP, cluster.nameServers()).asDledgerGroup(lab));
            List<StockApplication> producers = new ArrayList<>();
            for (String client : List.of("4.7.1", "4.9.7", "5.5.1")) {
                producers.add(startReady(lab, keyedProducer(client, cluster)));
            }
            producers.forEach(producer -> awaitSendsTo(producer, TOPIC, GROUP));

            StockBroker former = awaitMaster(cluster, group);
            former.process().kill();
            long killed = System.currentTimeMillis();
            await("a route without a master")
                    .atMost(TIMEOUT)
                    .until(() -> master(cluster, group).isEmpty());
            awaitMaster(cluster, group);
            long routed = System.currentTimeMillis();

            for (StockApplication producer : producers) {
                awaitWithin(
                        Duration.ofSeconds(3),
                        routed,
                        producer,
                        "a send to the new master",
                        () -> sendsSince(producer, TOPIC, killed).stream().anyMatch(send -> !send.failed()));
                assertStartedOnce(producer);
            }
        }
    }

    @Test
    void aConsumerBesideAProducerReadsTheNewMasterOfADrainedBroker() throws Exception {
        try (Lab lab = Lab.open("agent-election-drained")) {
            NameServers servers = NameServerSpec.raftns().count(1).start(lab).awaitReady();
            RaftnsCluster cluster = servers.cluster().orElseThrow();
            List<StockBroker> group = start(
                    lab,
                    cluster,
                    TwoBrokers.master(GROUP, cluster.nameServers()).asDledgerGroup(lab));
            StockApplication application =
                    startReady(lab, keyedProducer("5.5.1", cluster).consuming(ConsumeMode.PUSH, TOPIC, "readers"));
            awaitState(application, "a read", () -> !application.receipts().isEmpty());
            servers.changeDrain(GROUP, true);

            StockBroker former = awaitMaster(cluster, group);
            former.process().kill();
            group.remove(former);
            awaitMaster(cluster, group).store(TOPIC, 0, "new");

            awaitState(
                    application,
                    "a read from the new master",
                    () -> application.receipts().stream()
                            .anyMatch(receipt -> receipt.id().equals("new")));
        }
    }

    @Test
    void anActingSlaveMovesNoKeyBeforeTheProducersOwnPoll() throws Exception {
        try (Lab lab = Lab.open("agent-acting-slave")) {
            RaftnsCluster cluster =
                    RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup(), Map.of("supportActingMaster", "true"));
            cluster.awaitReady(TIMEOUT);
            BrokerSpec master = BrokerSpec.master(RocketmqVersion.V5_5_0, "broker-b", cluster.nameServers())
                    .with("enableSlaveActingMaster", "true");
            List<StockBroker> brokers = start(
                    lab,
                    cluster,
                    List.of(master, master.asSlave(1), TwoBrokers.master("broker-a", cluster.nameServers())));
            List<StockApplication> producers = new ArrayList<>();
            for (String client : List.of("4.7.1", "5.5.1")) {
                producers.add(startReady(lab, keyedProducer(client, cluster)));
            }
            producers.forEach(producer -> awaitSendsTo(producer, TOPIC, "broker-a", "broker-b"));

            brokers.get(0).process().kill();
            awaitMaster(cluster, List.of(brokers.get(1)));
            long acting = System.currentTimeMillis();

            for (StockApplication producer : producers) {
                awaitState(
                        producer,
                        "a failed send of a key of broker-b, long after a push would have moved it",
                        () -> sendsSince(producer, TOPIC, acting + 5_000).stream()
                                .anyMatch(Send::failed));
                assertStartedOnce(producer);
            }
        }
    }

    private static List<StockBroker> start(Lab lab, RaftnsCluster cluster, List<BrokerSpec> specs)
            throws InterruptedException {
        List<StockBroker> brokers = new ArrayList<>();
        for (BrokerSpec spec : specs) {
            brokers.add(StockBroker.startWithTopics(lab, spec, List.of(TOPIC)));
        }
        for (StockBroker broker : brokers) {
            broker.awaitRegistered(cluster.addresses());
        }
        return brokers;
    }

    private static ApplicationSpec keyedProducer(String client, RaftnsCluster cluster) {
        return ApplicationSpec.of(client, cluster.nameServers())
                .withoutTimers()
                .withAgent()
                .sending(SendMode.ORDERED, TOPIC, 20);
    }

    private static StockBroker awaitMaster(RaftnsCluster cluster, List<StockBroker> group) {
        return await("a master")
                .atMost(TIMEOUT)
                .until(() -> master(cluster, group), Optional::isPresent)
                .orElseThrow();
    }

    private static Optional<StockBroker> master(RaftnsCluster cluster, List<StockBroker> group) throws IOException {
        String route =
                RawClient.route(cluster.addresses().getFirst(), TOPIC, TIMEOUT).body();
        return group.stream()
                .filter(broker -> route.contains("\"0\":\"" + broker.address() + "\""))
                .findAny();
    }
}
