package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitAllConsumed;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static io.github.raftns.e2e.it.BrokerScenario.createTopic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Jdks;
import io.github.raftns.e2e.Rounds;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.e2e.it.SendClock;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.WatchRequest;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the agent with the releases of the client, and with the kinds of topic that need care. */
@Tag(Group.COMPAT)
@Timeout(300)
final class AgentClientsE2E {
    private static final int PER_SECOND = 40;

    /** Three topics get this many sends in a second. */
    private static final int PROMPT_SENDS = 3 * PER_SECOND;

    private static Lab serversLab;
    private static TwoBrokers servers;
    private static StockBroker busy;

    private final Lab lab = Lab.open("agent-client");
    private final List<Socket> watchers = new ArrayList<>();

    @BeforeAll
    static void startServers() throws InterruptedException {
        serversLab = Lab.open("agent-clients", Duration.ofMinutes(30));
        servers = TwoBrokers.start(
                serversLab, 1, (name, nodes) -> TwoBrokers.master(name, nodes).with("autoCreateTopicEnable", "true"));
        busy = servers.startBusyBroker();
    }

    @AfterEach
    void stopApplications() throws IOException {
        for (Socket watcher : watchers) {
            watcher.close();
        }
        lab.close();
    }

    @AfterAll
    static void stopServers() throws IOException {
        serversLab.close();
    }

    static Stream<String> clients() {
        return Rounds.releases("4.7.1 5.5.1", AgentBindingIT.OTHER_CLIENTS);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aClientFollowsPushedRoutesAndRetriesOnlyUnorderedSendsThatABusyBrokerRefused(String client) throws Exception {
        String growing = servers.newTopic(servers.a());
        String halfBusy = servers.newTopic(servers.a(), busy);
        String ordered = servers.newTopic(servers.a(), busy);
        StockApplication application = startReady(
                lab,
                servers.application(client)
                        .onJava(Jdks.java8())
                        .withAgent("poll=30s")
                        .withFlags("-XX:+BytecodeVerificationRemote")
                        .sending(SendMode.SYNC, growing, PER_SECOND)
                        .consuming(ConsumeMode.PUSH, growing, growing)
                        .sending(SendMode.SYNC, halfBusy, PER_SECOND)
                        .consuming(ConsumeMode.PUSH, halfBusy, halfBusy)
                        .sending(SendMode.ORDERED, ordered, PER_SECOND)
                        .consuming(ConsumeMode.PUSH, ordered, ordered));
        awaitSendsTo(application, halfBusy, "broker-a");
        awaitPromptSends(application);
        long warm = System.currentTimeMillis();

        servers.addBrokerAndAwaitSends(application, growing);

        awaitAllConsumed(application, application);
        assertThat(new SendClock(application).millisSince(warm))
                .as("milliseconds, far fewer than until a poll")
                .isLessThan(15_000);
        assertThat(sendsSince(application, halfBusy, warm)).isNotEmpty().noneMatch(Send::failed);
        assertThat(sendsSince(application, ordered, warm))
                .filteredOn(Send::failed)
                .isNotEmpty()
                .allMatch(send -> send.failure().contains("CODE: 2 "));
        assertThat(servers.cluster().nodes().get(0).meters().of("raftns_watched_topics"))
                .isPositive();
        assertStartedOnce(application);
    }

    @Test
    void optionsLeaveATopicAndABusyBrokerToTheClient() throws Exception {
        String excluded = servers.newTopic(servers.a());
        String included = servers.newTopic(servers.a(), busy);
        StockApplication application = startReady(
                lab,
                servers.application("4.7.1")
                        .withAgent("retryBusy=false,avoid=false,exclude=" + excluded)
                        .sending(SendMode.ORDERED, excluded, PER_SECOND)
                        .sending(SendMode.SYNC, included, PER_SECOND));
        awaitSendsTo(application, excluded, "broker-a");
        awaitEarlierSends(application); // each of the first ones looks the route up by itself

        createTopic(servers.b(), excluded);
        createTopic(servers.b(), included);

        String failed = "";
        awaitSendsTo(application, included, "broker-a", "broker-b", failed);
        awaitSendsTo(application, excluded, "broker-a");
    }

    /**
     * Waits until the application keeps up with its sends. On busy cores a new JVM falls seconds behind, and the client
     * closes its connection at each timeout, which fails other sends too.
     */
    private static void awaitPromptSends(StockApplication application) {
        awaitState(application, "sends that are not slow", () -> {
            List<Send> sends = application.sends();
            return sends.subList(Math.max(0, sends.size() - PROMPT_SENDS), sends.size()).stream()
                    .noneMatch(send -> send.isSlow() || send.timedOut());
        });
        awaitEarlierSends(application);
    }

    /** Waits for the sends that later ones have overtaken. Their ids end in a number that counts from 1. */
    private static void awaitEarlierSends(StockApplication application) {
        Supplier<LongStream> ended = () -> application.sends().stream()
                .mapToLong(send -> Long.parseLong(send.id().replaceFirst(".*-", "")));
        long latest = ended.get().max().orElseThrow();
        awaitState(
                application,
                "the earlier sends",
                () -> ended.get().filter(number -> number <= latest).count() == latest);
    }

    @Test
    void aTopicThatSendsCreateStillComesToExistOnEveryBroker() throws Exception {
        // At this rate, the first broker has registered the topic before the second gets a message.
        String topic = "created-by-sends";
        StockApplication application =
                startReady(lab, servers.application("4.7.1").withAgent().sending(SendMode.ORDERED, topic, 1));

        awaitState(application, "twelve sends", () -> application.sends().size() >= 12);

        assertThat(application.sends()).extracting(Send::broker).contains("broker-a", "broker-b");
    }

    @Test
    void aRefusedWatchIsLoggedOnceAndReplacedByPolling() throws Exception {
        String topic = servers.newTopic(servers.a());
        useUpWatchedTopics();
        StockApplication application = startReady(
                lab, servers.application("4.7.1").withAgent("poll=1s").sending(SendMode.SYNC, topic, PER_SECOND));

        servers.addBrokerAndAwaitSends(application, topic);

        assertThat(application.agentLog())
                .filteredOn(line -> line.contains("polls for routes"))
                .hasSize(1);
    }

    /** Opens ever smaller watches, until the node refuses even one of a single topic. */
    private void useUpWatchedTopics() throws IOException {
        HostPort node = servers.cluster().nodes().get(0).address();
        int topics = 1_024;
        while (topics > 0) {
            WatchRequest.Builder watch = WatchRequest.newBuilder().setWatch(1);
            IntStream.range(0, topics).forEach(number -> watch.addTopics("watched-" + number));
            Socket watcher = new Socket(node.host(), node.port());
            watchers.add(watcher);
            watcher.getOutputStream()
                    .write(RawClient.frame(
                            RequestCode.WATCH, Map.of(), watch.build().toByteArray()));
            if (RawClient.read(watcher).code() != ResponseCode.SUCCESS) {
                topics /= 2;
            }
        }
    }

    @Test
    void fiftyInstancesShareTheChecksOfTheirNode() throws Exception {
        String topic = servers.newTopic(servers.a());
        ApplicationSpec spec = servers.application("4.9.7").withAgent();
        for (int instance = 0; instance < 50; instance++) {
            spec = spec.sending(SendMode.SYNC, topic, 1);
        }
        startReady(lab, spec);
        RaftnsNode node = servers.cluster().nodes().get(0);
        await("fifty watches of one topic")
                .atMost(AgentScenario.TIMEOUT)
                .until(() -> node.meters().of("raftns_watched_topics") == 100);

        String checks = "raftns_request_duration_seconds_count{request=\"kv_read\"}";
        long before = node.meters().of(checks);
        await("six more checks")
                .between(Duration.ofSeconds(4), AgentScenario.TIMEOUT)
                .until(() -> node.meters().of(checks) >= before + 6);
    }
}
