package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.MOVE_TIME;
import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.awaitWithin;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Jdks;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.e2e.it.SendClock;
import io.github.raftns.lab.network.TcpRelay;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.testkit.Group;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Hangs a broker together with the leader, which every application uses, under all kinds of producer and consumer. The
 * clients have their default timers, and all topics are unordered.
 */
@Tag(Group.FAULTS)
@Timeout(600)
final class AgentOutageE2E {
    private static final int PER_SECOND = 5;
    private static final List<SendMode> MODES =
            List.of(SendMode.SYNC, SendMode.ASYNC, SendMode.ORDERED, SendMode.TRANSACTIONAL);

    @AutoClose
    private TcpRelay toHealthyNode;

    @Test
    void everyClientLeavesTheNodeStopsFailingAtTheFenceAndLosesNoMessage() throws Exception {
        try (Lab lab = Lab.open("agent-outage")) {
            // The lite pull consumer of 5.x sends a request that older brokers do not know.
            TwoBrokers servers = TwoBrokers.start(
                    lab,
                    3,
                    (name, nodes) -> BrokerSpec.master(RocketmqVersion.V5_5_0, name, nodes)
                            .withFirstTransactionCheckAfter(Duration.ofSeconds(5)));
            servers.cluster().nameUnorderedTopics("*");
            RaftnsNode hung = servers.cluster().awaitLeader(AgentScenario.TIMEOUT);
            RaftnsNode healthy = servers.cluster().without(hung).nodes().get(0);
            String shared = servers.newTopic(servers.a(), servers.b());
            // While the applications start, a node can be slow enough for the agent to leave it.
            // So their other address opens only with the fault.
            int port = lab.freePort();
            List<StockApplication> applications = List.of(
                    start(servers, "4.3.2", Jdks.java8(), hung, port, shared),
                    start(servers, "4.7.1", Jdks.java8(), hung, port, shared),
                    start(servers, "4.9.7", TestJvm.javaHome(), hung, port, shared),
                    start(servers, "5.5.1", TestJvm.javaHome(), hung, port, shared));
            StockApplication withoutAgent = startReady(
                    lab,
                    ApplicationSpec.of("4.7.1", servers.cluster().nameServers())
                            .startingOn(healthy.address().toString())
                            .consuming(ConsumeMode.PUSH, shared, shared));
            awaitSendsOfAll(applications, "broker-a", "broker-b");
            awaitState(
                    withoutAgent,
                    "its share of the group's messages",
                    () -> !withoutAgent.receipts().isEmpty());
            servers.cluster().makeLeader(hung, AgentScenario.TIMEOUT);
            applications.forEach(application -> awaitState(
                    application,
                    "the leader",
                    () -> application.usesOnly(hung.address().toString())));
            toHealthyNode = new TcpRelay(port, healthy.address());

            servers.b().process().pause();
            hung.process().pause();
            long paused = System.currentTimeMillis();
            applications.forEach(application -> awaitWithin(
                    MOVE_TIME, paused, application, "the move", () -> application.usesOnly(toHealthyNode.address())));
            await("the fence")
                    .atMost(AgentScenario.TIMEOUT)
                    .until(() -> !TwoBrokers.isWritable(healthy, shared, servers.b()));
            long fence = System.currentTimeMillis();
            awaitSendsOfAll(applications, "broker-a");
            for (StockApplication application : applications) {
                SendClock clock = new SendClock(application);
                assertThat(application.sends())
                        .filteredOn(Send::failed)
                        .isNotEmpty() // keyed sends fail until the fence
                        .allMatch(send -> clock.millisBetween(fence, send.startMillis()) < 2_000);
            }

            hung.process().resume();
            servers.b().process().resume();
            awaitSendsOfAll(applications, "broker-a", "broker-b");
            StockApplication[] consumers = Stream.concat(applications.stream(), Stream.of(withoutAgent))
                    .toArray(StockApplication[]::new);
            applications.forEach(producer -> awaitNothingLost(producer, consumers));
        }
    }

    /** Each kind of send has a topic and a group of its own, except that all share those of the synchronous sends. */
    private static StockApplication start(
            TwoBrokers servers, String client, Path java, RaftnsNode node, int otherPort, String shared)
            throws Exception {
        ApplicationSpec spec = ApplicationSpec.of(client, node.address() + ";127.0.0.1:" + otherPort)
                .onJava(java)
                .withAgent()
                .startingOn(node.address().toString());
        for (SendMode mode : MODES) {
            String topic = mode == SendMode.SYNC ? shared : servers.newTopic(servers.a(), servers.b());
            ConsumeMode consumer = switch (mode) {
                case ORDERED -> ConsumeMode.ORDERLY;
                case ASYNC -> client.equals("4.3.2") ? ConsumeMode.PUSH : ConsumeMode.LITE_PULL;
                default -> ConsumeMode.PUSH;
            };
            spec = spec.sending(mode, topic, PER_SECOND).consuming(consumer, topic, topic);
        }
        return startReady(servers.lab(), spec);
    }

    private static void awaitSendsOfAll(List<StockApplication> applications, String... brokers) {
        long since = System.currentTimeMillis();
        for (StockApplication application : applications) {
            awaitState(
                    application,
                    "sends of every kind",
                    () -> topics(application).size() == MODES.size());
            topics(application).forEach(topic -> awaitSendsTo(application, topic, since, brokers));
        }
    }

    private static Set<String> topics(StockApplication application) {
        return application.sends().stream().map(Send::topic).collect(Collectors.toSet());
    }
}
