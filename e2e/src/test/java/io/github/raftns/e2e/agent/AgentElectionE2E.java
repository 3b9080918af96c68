package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.TIMEOUT;
import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitWithin;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Kills the master of a DLedger group, whose route then has none for some seconds. The agent withholds that route, and
 * must still push the next. The clients have no timers.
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
            List<StockBroker> group = new ArrayList<>();
            for (BrokerSpec spec :
                    TwoBrokers.master(GROUP, cluster.nameServers()).asDledgerGroup(lab)) {
                group.add(StockBroker.startWithTopics(lab, spec, List.of(TOPIC)));
            }
            for (StockBroker broker : group) {
                broker.awaitRegistered(cluster.addresses());
            }
            List<StockApplication> producers = new ArrayList<>();
            for (String client : List.of("4.7.1", "4.9.7", "5.5.1")) {
                producers.add(startReady(
                        lab,
                        ApplicationSpec.of(client, cluster.nameServers())
                                .withoutTimers()
                                .withAgent()
                                .sending(SendMode.ORDERED, TOPIC, 20)));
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
