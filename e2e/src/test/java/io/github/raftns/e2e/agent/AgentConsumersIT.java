package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitAllConsumed;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Rounds;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.e2e.it.SendClock;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the consumers that need the agent's care when routes change. The clients have no timers. */
@Tag(Group.COMPAT)
@Timeout(420)
final class AgentConsumersIT {
    private static final int PER_SECOND = 40;
    private static final int QUEUES = 4;
    private static final int GET_CONSUMER_LIST_BY_GROUP = 38;
    private static final int GET_CONSUMER_CONNECTION_LIST = 203;
    private static final Pattern SUBSCRIPTION_VERSION = Pattern.compile("\"subVersion\":(\\d+)");
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

    @AutoClose
    private static Lab serversLab;

    private static TwoBrokers servers;

    @AutoClose
    private final Lab lab = Lab.open("agent-consumer");

    @BeforeAll
    static void startServers() throws InterruptedException {
        serversLab = Lab.open("agent-consumers", Duration.ofMinutes(30));
        servers = TwoBrokers.start(
                serversLab,
                1,
                (name, nodes) -> BrokerSpec.master(RocketmqVersion.V5_5_0, name, nodes)
                        .forPopConsumers()
                        .with("loadBalancePollNameServerInterval", "3600000"));
    }

    static Stream<String> clients() {
        return Rounds.releases("4.7.1 5.5.1", AgentBindingIT.OTHER_CLIENTS);
    }

    static Stream<String> clientsOfRelease5() {
        return Rounds.releases("5.5.1", "5.1.4");
    }

    /** The first broker never polls its routes, so a consumer whose last rebalance asks it would never read the new one. */
    @ParameterizedTest
    @MethodSource("clientsOfRelease5")
    @Tag(Group.SLOW)
    void popConsumersReadANewBrokerThatTheOtherBrokerDoesNotKnow(String client) throws Exception {
        ApplicationSpec spec = servers.application(client).withAgent();
        List<String> topics = new ArrayList<>();
        while (topics.size() < 8) { // so many consumers do not all ask the new broker by chance
            String topic = servers.newTopic(servers.a());
            topics.add(topic);
            spec = spec.sending(SendMode.ASYNC, topic, 4).consuming(ConsumeMode.POP, topic, topic);
        }
        StockApplication application = startReady(lab, spec);
        awaitNewReadsFrom("broker-a", topics, application);

        for (String topic : topics) {
            BrokerScenario.createTopic(servers.b(), topic);
        }

        awaitSendsTo(application, topics.get(0), "broker-a", "broker-b");
        awaitNewReadsFrom("broker-b", topics, application);
        assertStartedOnce(application);
    }

    private static void awaitNewReadsFrom(String broker, List<String> topics, StockApplication application) {
        long since = System.currentTimeMillis();
        await().atMost(READ_TIMEOUT)
                .untilAsserted(() -> assertThat(application.receipts().stream()
                                .filter(receipt -> receipt.broker().equals(broker) && receipt.millis() >= since)
                                .map(Receipt::topic)
                                .distinct())
                        .as("the topics that are read from %s", broker)
                        .containsAll(topics));
    }

    /**
     * Two hung brokers hold a heartbeat for longer than the consumer waits. The producer keeps the connection open, so
     * the healthy broker would count the consumer for two more minutes.
     */
    @Test
    @Tag(Group.SLOW)
    void aConsumerThatShutsDownWhileAHeartbeatWaitsForHungBrokersLeavesItsGroup() throws Exception {
        StockBroker c = StockBroker.start(
                lab, TwoBrokers.master("broker-c", servers.cluster().nameServers()));
        String topic = servers.newTopic(servers.a(), servers.b(), BrokerScenario.awaitRegistered(c, servers.cluster()));
        Path signal = lab.directory("signals").resolve("shut-down");
        StockApplication application = startReady(
                lab,
                servers.application("4.7.1")
                        .withAgent()
                        .withFlags("-Dlab.shutDownDuringHeartbeatAfter=" + signal)
                        .sending(SendMode.SYNC, servers.newTopic(servers.a()), PER_SECOND)
                        .consuming(ConsumeMode.PUSH, topic, topic));
        application.awaitMoreSends(3 * PER_SECOND); // the heartbeats of the start
        assertThat(hasConsumerAtBrokerA(topic)).isTrue();

        c.process().pause();
        servers.b().process().pause();
        try {
            Files.createFile(signal);
            BrokerScenario.updateTopic(servers.a(), topic, false);
            await("an empty group").atMost(READ_TIMEOUT).until(() -> !hasConsumerAtBrokerA(topic));
        } finally {
            servers.b().process().resume();
        }
        assertStartedOnce(application);
    }

    private static boolean hasConsumerAtBrokerA(String group) throws IOException {
        return RawClient.ask(
                                servers.a().address(),
                                GET_CONSUMER_LIST_BY_GROUP,
                                Map.of("consumerGroup", group),
                                AgentScenario.TIMEOUT)
                        .code()
                == ResponseCode.SUCCESS;
    }

    /**
     * A rebalance raises the subscription's version, and a broker refuses pulls until it hears of that. With
     * {@code useHeartbeatV2}, later heartbeats would never tell it. The hung broker makes the agent's heartbeat outlast the
     * rebalance, which then sends none itself.
     */
    @ParameterizedTest
    @MethodSource("clientsOfRelease5")
    void aBrokerLearnsTheNewSubscriptionOfAConsumerWithShortHeartbeats(String client) throws Exception {
        String topic = servers.newTopic(servers.a(), servers.b());
        StockApplication consumer = startReady(
                lab,
                broadcasting(client, topic, lab.directory("offsets"))
                        .withFlags("-Dcom.rocketmq.heartbeat.v2=true")
                        .sending(SendMode.SYNC, servers.newTopic(servers.a()), PER_SECOND));
        awaitAssigned(consumer, topic, "[broker-a, broker-b]");
        consumer.awaitMoreSends(5 * PER_SECOND); // the heartbeats and rebalances of the start
        long beforeMillis = System.currentTimeMillis();

        servers.b().process().pause();
        try {
            BrokerScenario.updateTopic(servers.a(), topic, false);
            await().atMost(READ_TIMEOUT)
                    .untilAsserted(() -> assertThat(subscriptionVersionsAtBrokerA(topic))
                            .as("the versions, which are the times of rebalances")
                            .anyMatch(version -> version >= beforeMillis));
        } finally {
            servers.b().process().resume();
        }
        assertStartedOnce(consumer);
    }

    private static List<Long> subscriptionVersionsAtBrokerA(String group) throws IOException {
        String connections = RawClient.ask(
                        servers.a().address(),
                        GET_CONSUMER_CONNECTION_LIST,
                        Map.of("consumerGroup", group),
                        AgentScenario.TIMEOUT)
                .body();
        return SUBSCRIPTION_VERSION
                .matcher(connections)
                .results()
                .map(found -> Long.valueOf(found.group(1)))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aBroadcastingConsumerSkipsNothingInQueuesThatLeftItsRouteForAWhile(String client) throws Exception {
        String topic = servers.newTopic(servers.a(), servers.b());
        Path offsets = lab.directory("offsets");
        StockApplication consumer = startReady(lab, broadcasting(client, topic, offsets));
        StockApplication producer =
                startReady(lab, servers.application(client).sending(SendMode.SYNC, topic, PER_SECOND));
        awaitOffsetsWritten(offsets);

        takeQueuesOfBrokerB(consumer, topic);
        awaitOffsetsWritten(offsets);
        BrokerScenario.updateTopic(servers.b(), topic, true);

        awaitAllConsumed(producer, consumer, System.currentTimeMillis());
    }

    /**
     * A consumer has no offset for an empty queue until its first pull ends, after 15 s. So the queues are taken away soon
     * after the start. Waiting for an offset file first would wait for that pull, and hide a missing offset.
     */
    @ParameterizedTest
    @MethodSource("clients")
    @Tag(Group.SLOW)
    void aBroadcastingConsumerSkipsNothingInQueuesThatLeftBeforeTheirFirstPullEnded(String client) throws Exception {
        String topic = servers.newTopic(servers.a(), servers.b());
        Path offsets = lab.directory("offsets");
        StockApplication consumer = startReady(
                lab,
                broadcasting(client, topic, offsets).sending(SendMode.SYNC, servers.newTopic(servers.a()), PER_SECOND));
        awaitAssigned(consumer, topic, "[broker-a, broker-b]");
        awaitScans(consumer);

        takeQueuesOfBrokerB(consumer, topic);
        awaitOffsetsWritten(offsets);
        StockApplication producer =
                startReady(lab, servers.application(client).sending(SendMode.SYNC, topic, PER_SECOND));
        awaitSendsTo(producer, topic, "broker-a", "broker-b");
        BrokerScenario.updateTopic(servers.b(), topic, true);

        awaitAllConsumed(producer, consumer, System.currentTimeMillis());
        assertStartedOnce(consumer);
    }

    /**
     * A 5.x broker has no offset for an empty queue, so the client asks for the queue's end with another request. Orderly
     * and lite pull consumers do both twice, and the message arrives in the round that counts.
     */
    @ParameterizedTest
    @CsvSource({"4.7.1, PUSH, 1", "4.7.1, LITE_PULL, 2", "5.5.1, PUSH, 1", "5.5.1, ORDERLY, 2", "5.5.1, LITE_PULL, 2"})
    void aClusteringConsumerReadsMessagesThatArriveWhileItAsksWhereToStartInNewQueues(
            String client, ConsumeMode mode, int round) throws Exception {
        String topic = servers.newTopic(servers.a());
        StockApplication application = startReady(
                lab,
                servers.application(client)
                        .withAgent()
                        .startingAtTheEnd()
                        .withFlags("-Dlab.sendFirstMessagesTo=broker-b", "-Dlab.sendBeforeRequestNumber=" + round)
                        .consuming(mode, topic, topic)
                        .sending(SendMode.SYNC, servers.newTopic(servers.a()), PER_SECOND));
        awaitScans(application);

        BrokerScenario.createTopic(servers.b(), topic);

        awaitState(
                application,
                "a message in each new queue",
                () -> sendsSince(application, topic, 0).size() == QUEUES);
        await().atMost(READ_TIMEOUT)
                .untilAsserted(() -> assertThat(application.receipts())
                        .extracting(Receipt::id)
                        .containsAll(sendsSince(application, topic, 0).stream()
                                .map(Send::id)
                                .toList()));
        assertStartedOnce(application);
    }

    private static void awaitScans(StockApplication application) {
        long since = System.currentTimeMillis();
        awaitState(
                application,
                "the agent's scans, of which it makes two a second",
                () -> new SendClock(application).millisSince(since) > 2_000);
    }

    private static void takeQueuesOfBrokerB(StockApplication consumer, String topic) throws IOException {
        awaitAssigned(consumer, topic, "[broker-a, broker-b]");
        BrokerScenario.updateTopic(servers.b(), topic, false);
        awaitAssigned(consumer, topic, "[broker-a]");
    }

    private static void awaitAssigned(StockApplication consumer, String group, String brokers) {
        awaitState(
                consumer,
                "the queues of " + brokers,
                () -> consumer.assignedBrokers(group).equals(brokers));
    }

    private static ApplicationSpec broadcasting(String client, String topic, Path offsets) {
        return servers.application(client)
                .withAgent()
                .withFlags("-Drocketmq.client.localOffsetStoreDir=" + offsets)
                .consuming(ConsumeMode.BROADCASTING, topic, topic);
    }

    private static void awaitOffsetsWritten(Path directory) {
        long since = System.currentTimeMillis();
        await("a new offset file")
                .atMost(AgentScenario.TIMEOUT)
                .ignoreException(UncheckedIOException.class)
                .until(() -> {
                    try (Stream<Path> files = Files.walk(directory)) {
                        return files.anyMatch(file ->
                                file.endsWith("offsets.json") && file.toFile().lastModified() > since);
                    }
                });
    }
}
