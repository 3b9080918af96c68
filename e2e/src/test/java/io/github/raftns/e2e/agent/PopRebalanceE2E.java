package io.github.raftns.e2e.agent;

import static io.github.raftns.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Rounds;
import io.github.raftns.it.BrokerScenario;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Adds a broker under pop consumers with the agent. The first broker never polls its routes and the client has no timers,
 * so a consumer whose last rebalance asks that broker would never read the new one.
 */
@Tag(Group.COMPAT)
@Timeout(420)
final class PopRebalanceE2E {
    /** So many consumers do not all ask the new broker by chance. */
    private static final List<String> TOPICS =
            IntStream.range(0, 8).mapToObj(number -> "topic-" + number).toList();

    private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

    static Stream<String> clients() {
        return Rounds.releases("5.5.1", "5.1.4");
    }

    @ParameterizedTest
    @MethodSource("clients")
    void popConsumersReadANewBrokerThatTheOtherBrokerDoesNotKnow(String client) throws Exception {
        try (Lab lab = Lab.open("pop-rebalance")) {
            RaftnsCluster cluster = TwoBrokers.startCluster(lab, 1);
            startBroker(lab, "broker-a", cluster);
            ApplicationSpec spec = ApplicationSpec.of(client, cluster.nameServers())
                    .withoutTimers()
                    .withAgent();
            for (String topic : TOPICS) {
                spec = spec.sending(SendMode.ASYNC, topic, 4).consuming(ConsumeMode.POP, topic, topic);
            }
            StockApplication application = startReady(lab, spec);
            awaitNewReadsFrom("broker-a", application);

            startBroker(lab, "broker-b", cluster);
            awaitSendsTo(application, TOPICS.get(0), "broker-a", "broker-b");

            awaitNewReadsFrom("broker-b", application);
            assertStartedOnce(application);
        }
    }

    private static void startBroker(Lab lab, String name, RaftnsCluster cluster) throws InterruptedException {
        BrokerSpec spec = BrokerSpec.master(RocketmqVersion.V5_5_0, name, cluster.nameServers())
                .forPopConsumers()
                .with("loadBalancePollNameServerInterval", "3600000");
        BrokerScenario.awaitRegistered(StockBroker.startWithTopics(lab, spec, TOPICS), cluster);
    }

    private static void awaitNewReadsFrom(String broker, StockApplication application) {
        long since = System.currentTimeMillis();
        await().atMost(READ_TIMEOUT)
                .untilAsserted(() -> assertThat(application.receipts().stream()
                                .filter(receipt -> receipt.broker().equals(broker) && receipt.millis() >= since)
                                .map(Receipt::topic)
                                .distinct())
                        .as("the topics that are read from %s", broker)
                        .containsAll(TOPICS));
    }
}
