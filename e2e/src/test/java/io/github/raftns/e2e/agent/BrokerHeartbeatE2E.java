package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.TIMEOUT;
import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitAllConsumed;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static io.github.raftns.e2e.it.BrokerScenario.createTopic;
import static io.github.raftns.lab.rocketmq.UpdateTopicRequest.READ_AND_WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ProxySpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockProxy;
import io.github.raftns.lab.rocketmq.UpdateTopicRequest;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Asks real brokers which producers they know, since they check transactions only with those. The timers of the clients
 * and of the proxy are off.
 */
@Tag(Group.COMPAT)
@Timeout(300)
final class BrokerHeartbeatE2E {

    private static final int GET_ALL_PRODUCER_INFO = 328;
    private static final int READ_ONLY = 4;

    private static final String GROUP = "lab-producer-0";
    private static final Pattern HEARTBEAT_TIME = Pattern.compile("\"lastUpdateTimestamp\":(\\d+)");
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(10);

    /** At this rate a wait for sends takes 3 s, and so outlasts the client's own heartbeat 1 s after its start. */
    private static final int PER_SECOND = 10;

    private static Lab serversLab;
    private static TwoBrokers servers;

    private final Lab lab = Lab.open("heartbeat-client");

    @BeforeAll
    static void startServers() throws InterruptedException {
        serversLab = Lab.open("heartbeat-brokers", Duration.ofMinutes(30));
        servers = TwoBrokers.start(serversLab, 1, BrokerHeartbeatE2E::master);
    }

    @AfterEach
    void stopApplications() throws IOException {
        lab.close();
    }

    @AfterAll
    static void stopServers() throws IOException {
        serversLab.close();
    }

    /** From 5.2.0 on, a client also sends a heartbeat by itself when it connects, unless another holds its lock. */
    @ParameterizedTest
    @MethodSource("io.github.raftns.e2e.agent.AgentClientsE2E#clients")
    void aNewBrokerKnowsAProducerWhileAnotherBrokerHangs(String client) throws Exception {
        String topic = servers.newTopic(servers.a());
        StockApplication producer = startReady(lab, producer(client, topic));
        awaitSendsTo(producer, topic, "broker-a");
        await("the broker to forget the producers of earlier tests")
                .atMost(TIMEOUT)
                .until(() -> !producersOf(servers.b()).contains(GROUP));

        servers.a().process().pause();
        try {
            createTopic(servers.b(), topic);

            awaitKnown(GROUP, servers.b());
        } finally {
            servers.a().process().resume();
        }
        assertStartedOnce(producer);
    }

    /** A client keeps the last route of a topic that has none, so it sees no change. */
    @Test
    void theOnlyBrokerOfATopicKnowsAProducerAgainAfterARestart() throws Exception {
        String topic = servers.newTopic(servers.b());
        StockApplication producer = startReady(lab, producer("4.9.7", topic));
        awaitSendsTo(producer, topic, "broker-b");

        servers.b().process().kill();
        servers.b().process().restart();
        BrokerScenario.awaitRegistered(servers.b(), servers.cluster());

        awaitKnown(GROUP, servers.b());
    }

    @Test
    void aChangeOfTheWritePermissionCausesNoHeartbeat() throws Exception {
        long started = System.currentTimeMillis();
        String topic = servers.newTopic(servers.a(), servers.b());
        StockApplication application =
                startReady(lab, producer("4.7.1", topic).consuming(ConsumeMode.PUSH, topic, topic));
        awaitSendsTo(application, topic, "broker-a", "broker-b");
        awaitAllConsumed(application, application);
        // The agent sends a last heartbeat 30 s after the consumer's routes have appeared.
        long last = await("the end of the first heartbeats")
                .atMost(TIMEOUT)
                .until(
                        () -> lastHeartbeatMillis(servers.a()),
                        millis -> millis > started + 30_000 && millis < System.currentTimeMillis() - 4_000);

        updateTopic(servers.b(), topic, READ_ONLY, "");
        awaitSendsTo(application, topic, "broker-a");
        updateTopic(servers.b(), topic, READ_AND_WRITE, "");
        awaitSendsTo(application, topic, "broker-a", "broker-b");

        assertThat(lastHeartbeatMillis(servers.a())).isEqualTo(last);
    }

    @Test
    void aNewBrokerChecksATransactionOfAProducerBehindTheProxy() throws Exception {
        String topic = "transactions";
        String nameServers = servers.cluster().nameServers();
        updateTopic(servers.a(), topic, READ_AND_WRITE, "+message.type=TRANSACTION");
        StockProxy proxy = StockProxy.startReady(
                lab,
                ProxySpec.of("5.5.0", nameServers)
                        .withoutTimers()
                        .with("transactionHeartbeatPeriodSecond", 3_600)
                        .withProcess(ApplicationSpec::withAgent));
        startReady(lab, proxy.grpcApplicationWithTls(topic).withIdleProducer());

        StockBroker added = BrokerScenario.awaitRegistered(
                StockBroker.start(
                        lab,
                        master("broker-c", nameServers)
                                .forPopConsumers()
                                .with("transactionCheckInterval", "1000")
                                .with("transactionTimeOut", "1000")),
                servers.cluster());

        updateTopic(added, topic, READ_AND_WRITE, "+message.type=TRANSACTION");

        awaitKnown(topic, added); // the proxy names the group of a gRPC producer after its topic

        StockApplication application = startReady(
                lab,
                proxy.grpcApplicationWithTls(topic)
                        .sending(SendMode.TRANSACTIONAL, topic, PER_SECOND)
                        .consuming(ConsumeMode.PUSH, topic, topic));
        await("a message that a check has committed")
                .atMost(Duration.ofMinutes(1))
                .until(() -> application.receipts().stream()
                        .anyMatch(receipt -> receipt.broker().equals("broker-c")));
        assertStartedOnce(proxy.process());
    }

    private static BrokerSpec master(String name, String nameServers) {
        return BrokerSpec.master(RocketmqVersion.V5_5_0, name, nameServers);
    }

    private static ApplicationSpec producer(String client, String topic) {
        return servers.application(client).withAgent().sending(SendMode.TRANSACTIONAL, topic, PER_SECOND);
    }

    private static void awaitKnown(String group, StockBroker broker) {
        await().atMost(HEARTBEAT_TIMEOUT)
                .untilAsserted(() -> assertThat(producersOf(broker)).contains(group));
    }

    private static long lastHeartbeatMillis(StockBroker broker) throws IOException {
        return HEARTBEAT_TIME
                .matcher(producersOf(broker))
                .results()
                .mapToLong(time -> Long.parseLong(time.group(1)))
                .max()
                .orElseThrow();
    }

    private static String producersOf(StockBroker broker) throws IOException {
        return ask(broker, GET_ALL_PRODUCER_INFO, Map.of());
    }

    private static void updateTopic(StockBroker broker, String topic, int permission, String attributes)
            throws IOException {
        ask(broker, UpdateTopicRequest.CODE, UpdateTopicRequest.fields(topic, 4, permission, attributes));
    }

    private static String ask(StockBroker broker, int code, Map<String, String> fields) throws IOException {
        RawResponse response = RawClient.ask(broker.address(), code, fields, TIMEOUT);
        assertThat(response.code()).as("%s", response).isZero();
        return response.body();
    }
}
