package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitAllConsumed;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Jdks;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.e2e.it.SendClock;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the agent against real brokers that pause, die or refuse sends, with every kind of send. */
@Tag(Group.FAULTS)
@Timeout(300)
final class SickBrokerE2E {
    private static final String CLIENTS = "io.github.raftns.e2e.agent.AgentClientsE2E#clients";
    private static final int PER_SECOND = 40;
    private static final Set<SendMode> REPEATABLE = EnumSet.of(SendMode.SYNC, SendMode.ASYNC, SendMode.BATCH);
    private static final Set<SendMode> KEYED = EnumSet.of(SendMode.ORDERED, SendMode.ORDERED_ASYNC);

    private static Lab serversLab;
    private static TwoBrokers servers;

    private final Lab lab = Lab.open("sick-broker-client");
    private StockBroker pausedBroker; // null while none is paused

    @BeforeAll
    static void startServers() throws InterruptedException {
        serversLab = Lab.open("sick-brokers", Duration.ofMinutes(30));
        servers = TwoBrokers.start(serversLab, 1);
    }

    @AfterEach
    void stopApplications() throws IOException, InterruptedException {
        if (pausedBroker != null) {
            resumeBroker();
        }
        lab.close();
    }

    @AfterAll
    static void stopServers() throws IOException {
        serversLab.close();
    }

    /** Pauses the broker, and returns the time just before that. */
    private long pause(StockBroker broker) {
        long millis = System.currentTimeMillis();
        broker.process().pause();
        pausedBroker = broker;
        return millis;
    }

    private long resumeBroker() throws InterruptedException {
        long millis = System.currentTimeMillis();
        pausedBroker.process().resume();
        pausedBroker = null;
        return millis;
    }

    @ParameterizedTest
    @MethodSource(CLIENTS)
    void duringAPauseOnlyKeyedSendsStayOnTheBrokerAndOnlyTheOthersAreRepeated(String client) throws Exception {
        Map<SendMode, String> topics = new EnumMap<>(SendMode.class);
        ApplicationSpec spec = servers.application(client)
                .onJava(Jdks.java8())
                .withAgent("resendAfter=1s")
                .readingMBean();
        for (SendMode mode : SendMode.values()) {
            topics.put(mode, servers.newTopic(servers.a(), servers.b()));
            spec = spec.sending(mode, topics.get(mode), PER_SECOND);
        }
        StockApplication application = startReady(lab, spec);
        for (int round = 0; round < 2; round++) { // the first sends of a JVM are too slow to tell what is usual
            topics.values().forEach(topic -> awaitSendsTo(application, topic, "broker-a", "broker-b"));
        }

        long paused = pause(servers.b());
        awaitState(
                application,
                "a keyed send that fails long after the pause",
                () -> sendsSince(application, topics.get(SendMode.ORDERED), paused + 1_500).stream()
                        .anyMatch(Send::failed));
        assertThat(application.status("AvoidedBrokers")).isEqualTo("[broker-b]");
        assertThat(Long.parseLong(application.status("Resends"))).isPositive();
        awaitState(
                application, "two seconds of the pause", () -> new SendClock(application).millisSince(paused) > 2_000);
        long resumed = resumeBroker();
        topics.values().forEach(topic -> awaitSendsTo(application, topic, "broker-a", "broker-b"));

        SendClock clock = new SendClock(application);
        topics.forEach((mode, topic) -> {
            List<Send> sends = sendsSince(application, topic, paused);
            if (REPEATABLE.contains(mode) && !(mode == SendMode.ASYNC && client.compareTo("4.7.0") < 0)) {
                assertThat(sends).as("%s", mode).noneMatch(Send::failed);
            } else {
                assertThat(sends)
                        .as("%s sends that ended before any could time out", mode)
                        .filteredOn(send -> send.endMillis() < paused + 2_500)
                        .allMatch(send ->
                                !send.failed() && clock.millisBetween(send.startMillis(), send.endMillis()) < 700);
            }
            if (!KEYED.contains(mode)) {
                assertThat(sends)
                        .as("%s", mode)
                        .filteredOn(send -> clock.millisBetween(paused, send.startMillis()) > 1_000)
                        // A send that starts just before the broker resumes may choose its queue only after that.
                        .filteredOn(send -> clock.millisBetween(send.startMillis(), resumed) > 250)
                        .isNotEmpty()
                        .allMatch(send -> send.broker().equals("broker-a"));
                assertThat(sends)
                        .as("%s", mode)
                        .anyMatch(send -> send.broker().equals("broker-b")
                                && send.startMillis() > resumed
                                && clock.millisBetween(resumed, send.startMillis()) < 2_000);
            }
        });
        assertStartedOnce(application, "resendAfter=1s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.7.1", "5.5.1"})
    void consumersReadTheHealthyBrokerWithoutDelayThroughAFence(String client) throws Exception {
        List<String> topics =
                List.of(servers.newTopic(servers.a(), servers.b()), servers.newTopic(servers.a(), servers.b()));
        servers.cluster().nameUnorderedTopics(topics.toArray(String[]::new));
        ApplicationSpec spec = ApplicationSpec.of(client, servers.cluster().nameServers())
                .withAgent()
                .pollingEvery(Duration.ofSeconds(1)); // only that poll brings a route without the broker
        for (String topic : topics) {
            spec = spec.sending(SendMode.SYNC, topic, PER_SECOND).consuming(ConsumeMode.PUSH, topic, topic);
        }
        StockApplication application = startReady(lab, spec);
        topics.forEach(topic -> awaitSendsTo(application, topic, "broker-a", "broker-b"));
        awaitAllConsumed(application, application);

        long paused = pause(servers.b());
        servers.awaitWritable(topics.get(0), servers.b(), false);
        long afterHeartbeats = System.currentTimeMillis() + 8_000;
        awaitState(
                application,
                "later reads",
                () -> application.receipts().stream().anyMatch(receipt -> receipt.millis() > afterHeartbeats));

        Map<String, Receipt> read = Traffic.of(application, application).firstReads();
        SendClock clock = new SendClock(application);
        assertThat(application.sends())
                .filteredOn(send -> send.broker().equals("broker-a")
                        && send.startMillis() > paused
                        && send.endMillis() < afterHeartbeats - 1_000)
                .isNotEmpty()
                .allMatch(send -> read.containsKey(send.id())
                        && clock.millisBetween(
                                        send.endMillis(), read.get(send.id()).millis())
                                < 1_000);
    }

    /** The hung broker stays writable except for the unordered topic, so elsewhere only the agent keeps free sends from it. */
    @ParameterizedTest
    @ValueSource(strings = {"4.7.1", "5.5.1"})
    void aLongHangCostsAFreeProducerAtMostFiveSendsAndMovesNoKey(String client) throws Exception {
        String unordered = servers.newTopic(servers.a(), servers.b());
        String ordinary = servers.newTopic(servers.a(), servers.b());
        String keyed = servers.newTopic(servers.a(), servers.b());
        servers.cluster().nameUnorderedTopics(unordered);
        List<String> free = List.of(unordered, ordinary);
        StockApplication application = startReady(
                lab,
                ApplicationSpec.of(client, servers.cluster().nameServers())
                        .withAgent()
                        .sending(SendMode.SYNC, unordered, 10)
                        .sending(SendMode.SYNC, ordinary, 10)
                        .sending(SendMode.ORDERED, keyed, 10));
        free.forEach(topic -> awaitSendsTo(application, topic, "broker-a", "broker-b"));

        long paused = pause(servers.b());
        servers.awaitWritable(unordered, servers.b(), false);
        long late = paused + 21_000; // the agent forgets a sickness after 20 s without evidence
        String failed = "";
        awaitSendsTo(application, keyed, late, "broker-a", failed);
        resumeBroker();

        for (String topic : free) {
            awaitSendsTo(application, topic, "broker-a", "broker-b");
            assertThat(sendsSince(application, topic, paused))
                    .filteredOn(Send::failed)
                    .hasSizeLessThanOrEqualTo(5);
        }
        assertStartedOnce(application);
    }

    /** These clients close a connection on which a heartbeat times out, and retry the sends that wait on it. */
    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", "5.5.1"})
    void theStepsForAConsumerRepeatNoSendOfItsInstanceAtAPausedBroker(String client) throws Exception {
        String topic = servers.newTopic(servers.a(), servers.b());
        StockApplication application = startReady(
                lab,
                servers.application(client)
                        .withAgent()
                        .withFlags("-Drocketmq.client.name=shared", "-Dlab.sendMillis=120000")
                        .sending(SendMode.SYNC, topic, PER_SECOND)
                        .consuming(ConsumeMode.PUSH, topic, topic));
        awaitSendsTo(application, topic, "broker-a", "broker-b");

        long paused = pause(servers.b());
        servers.a().createTopic(topic, 8, "");
        awaitSendsTo(application, topic, paused + 5_000, "broker-a"); // a heartbeat has timed out by then
        long resumed = resumeBroker();
        awaitSendsTo(application, topic, "broker-a", "broker-b");

        assertThat(application.sends())
                .as("the sends that waited at the paused broker")
                .filteredOn(send -> send.startMillis() < resumed && send.endMillis() - send.startMillis() > 2_500)
                .isNotEmpty()
                .allMatch(send -> send.broker().equals("broker-b"));
    }

    @Test
    void aRestartBetweenTwoPollsMovesNoKeyAndRepeatsNothing() throws Exception {
        new ShortFaults(servers, lab).assertThatARestartMovesNoKeyAndRepeatsNothing("4.7.1", "4.9.7", "5.5.1");
    }

    @Test
    void asynchronousSendsLeaveABusyBrokerAndOperatorsAreTold() throws Exception {
        // A broker without a free write buffer refuses every send as SYSTEM_BUSY.
        StockBroker busy = BrokerScenario.awaitRegistered(
                StockBroker.start(
                        lab,
                        TwoBrokers.master("broker-busy", servers.cluster().nameServers())
                                .with("transientStorePoolEnable", "true")
                                .with("transientStorePoolSize", "0")),
                servers.cluster());
        String topic = servers.newTopic(servers.a(), servers.b(), busy);
        ApplicationSpec spec = servers.application("4.9.7").readingMBean();
        // Its two instances count as one application.
        StockApplication avoiding = startReady(
                lab,
                spec.withAgent().sending(SendMode.ASYNC, topic, PER_SECOND).sending(SendMode.ASYNC, topic, PER_SECOND));
        StockApplication keyed = startReady(lab, spec.withAgent().sending(SendMode.ORDERED, topic, PER_SECOND));
        StockApplication optedOut =
                startReady(lab, spec.withAgent("avoid=false").sending(SendMode.ASYNC, topic, PER_SECOND));
        String failed = "";

        awaitSendsTo(keyed, topic, "broker-a", "broker-b", failed);
        awaitSendsTo(optedOut, topic, "broker-a", "broker-b", failed);
        awaitSendsTo(avoiding, topic, "broker-a", "broker-b");

        long since = System.currentTimeMillis();
        awaitState(
                avoiding, "400 sends", () -> sendsSince(avoiding, topic, since).size() >= 400);
        Map<String, Long> shares = sendsSince(avoiding, topic, since).stream()
                .limit(400)
                .collect(Collectors.groupingBy(Send::broker, Collectors.counting()));
        assertThat(shares.get("broker-a")).isBetween(160L, 240L);
        assertThat(shares.getOrDefault(failed, 0L)).as("trials").isLessThan(4);
        String sentence = "broker-busy is avoided by 1 of 2 applications.";
        assertThat(Ns.run(lab, servers.cluster(), "clients").output()).contains(sentence, "avoids broker-busy");
        assertThat(Ns.run(lab, servers.cluster(), "explain", topic).output()).contains(sentence);
    }

    @Test
    void asynchronousSendsLeaveAKilledBrokerWithoutAnyNameServer() throws Exception {
        TwoBrokers own = TwoBrokers.start(lab, 1);
        String topic = own.newTopic(own.a(), own.b());
        StockApplication application =
                startReady(lab, own.application("4.7.1").withAgent().sending(SendMode.ASYNC, topic, PER_SECOND));
        awaitSendsTo(application, topic, "broker-a", "broker-b");
        own.cluster().killAll();
        awaitState(
                application,
                "the warning",
                () -> application.agentLog().stream().anyMatch(line -> line.contains("no answer from any NameServer")));

        own.b().process().kill();
        long killed = System.currentTimeMillis();

        awaitSendsTo(application, topic, killed + 1_000, "broker-a");
        SendClock clock = new SendClock(application);
        assertThat(application.failedSends()).allMatch(send -> clock.millisBetween(killed, send.startMillis()) < 1_000);
        own.b().process().restart();
        awaitSendsTo(application, topic, "broker-a", "broker-b");
    }
}
