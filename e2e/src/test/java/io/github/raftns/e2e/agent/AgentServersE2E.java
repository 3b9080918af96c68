package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.MOVE_TIME;
import static io.github.raftns.e2e.it.AgentScenario.TIMEOUT;
import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitAllConsumed;
import static io.github.raftns.e2e.it.AgentScenario.awaitLeft;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.awaitWithin;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static io.github.raftns.e2e.it.BrokerScenario.createTopic;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Jdks;
import io.github.raftns.e2e.Rounds;
import io.github.raftns.lab.network.TcpRelay;
import io.github.raftns.lab.node.NsProxy;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.lab.rocketmq.StockHome;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the agent against stock NameServers, secured nodes, nodes without a leader, and a connection that goes silent. */
@Tag(Group.COMPAT)
@Timeout(300)
final class AgentServersE2E {
    private static final String TOPIC = "orders";
    private static final int PER_SECOND = 40;

    private final Lab lab = Lab.open("agent-servers");

    @AfterEach
    void close() throws IOException {
        lab.close();
    }

    @Test
    void withStockServersItPollsAndLeavesAHungOne() throws Exception {
        StockNameServer hung = StockNameServer.start(lab, RocketmqVersion.V4_9_7);
        StockNameServer other = StockNameServer.start(lab, RocketmqVersion.V5_5_0);
        hung.awaitReady();
        other.awaitReady();
        String both = hung.address() + ";" + other.address();
        StockBroker a = StockBroker.startWithTopics(lab, TwoBrokers.master("broker-a", both), List.of(TOPIC));
        StockBroker b = StockBroker.start(
                lab, TwoBrokers.master("broker-b", other.address().toString()));
        a.awaitKnownTo(hung.address());
        b.awaitKnownTo(other.address());
        RawClient.route(other.address(), TOPIC, TIMEOUT); // its first lookup is slow, and would count as silence
        // The agent also leaves a server that is slow for a moment, so the other one is unreachable until the fault.
        int port = lab.freePort();
        StockApplication application = startReady(
                lab,
                oldClient(hung.address() + ";127.0.0.1:" + port)
                        .startingOn(hung.address().toString())
                        .sending(SendMode.SYNC, TOPIC, PER_SECOND));
        awaitSendsTo(application, TOPIC, "broker-a");
        awaitState(
                application,
                "the first server",
                () -> application.usesOnly(hung.address().toString()));

        try (TcpRelay toOther = new TcpRelay(port, other.address())) {
            hung.process().pause();

            awaitWithin(MOVE_TIME, application, "the move", () -> application.usesOnly(toOther.address()));
            createTopic(b, TOPIC);
            awaitSendsTo(application, TOPIC, "broker-a", "broker-b");
        }
    }

    @Test
    void theAgentLeavesAServerThatIsNoLongerListed() throws Exception {
        String former = TwoBrokers.startCluster(lab, 1).nameServers();
        try (Lab otherLab = Lab.open("agent-listed")) {
            String listed = TwoBrokers.startCluster(otherLab, 1).nameServers();

            // The application begins with one list and then sets another, after which 5.1.4 only closes its connection.
            StockApplication application = startReady(
                    lab,
                    ApplicationSpec.of("5.1.4", listed)
                            .withoutTimers()
                            .withAgent()
                            .watchingFirstAt(former)
                            .consuming(ConsumeMode.PUSH, TOPIC, "lab-group"));

            awaitState(application, "the move", () -> application.usesOnly(listed));
        }
    }

    @Test
    void theAgentStaysOnANodeWithoutALeaderUntilAnotherHasOne() throws Exception {
        // A second cluster stands for the side of a partition that has the quorum.
        try (Lab otherLab = Lab.open("agent-quorum")) {
            RaftnsNode withLeader = TwoBrokers.startCluster(otherLab, 1).nodes().get(0);
            withLeader.process().pause();
            RaftnsCluster cluster = TwoBrokers.startCluster(lab, 3);
            RaftnsNode alone = cluster.nodes().get(0);
            StockApplication application = startReady(
                    lab,
                    oldClient(cluster.nameServers() + ";" + withLeader.address())
                            .startingOn(alone.address().toString())
                            .consuming(ConsumeMode.PUSH, TOPIC, "lab-group"));

            cluster.without(alone).killAll();
            BooleanSupplier staysThere =
                    () -> application.usesOnly(alone.address().toString());
            awaitState(application, "the only node that answers", staysThere);

            // This outlasts the moment at which the isolated node closes its connections.
            await().during(Duration.ofSeconds(16))
                    .atMost(TIMEOUT)
                    .failFast(() -> !staysThere.getAsBoolean())
                    .until(staysThere::getAsBoolean);

            withLeader.process().resume();
            awaitState(
                    application,
                    "the move",
                    () -> application.agentLog().stream()
                            .anyMatch(line -> line.endsWith("which has no leader, to " + withLeader.address() + ".")));
            awaitLeft(application, alone.address().toString());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withOneAddressItReplacesConnectionsThatWentSilent(boolean pushes) throws Exception {
        TwoBrokers servers = TwoBrokers.start(lab, 1);
        String topic = servers.newTopic(servers.a());
        HostPort server = servers.cluster().nodes().get(0).address();
        if (!pushes) {
            NsProxy proxy = NsProxy.start(lab, server.toString());
            proxy.awaitReady();
            server = proxy.address();
        }
        try (TcpRelay balancer = new TcpRelay(0, server)) {
            // With 4.9.0 the producer and the consumer have a connection each, and neither closes it after a timeout.
            StockApplication application = startReady(
                    lab,
                    ApplicationSpec.of("4.9.0", balancer.address())
                            .withoutTimers()
                            .withAgent()
                            .sending(SendMode.SYNC, topic, PER_SECOND)
                            .consuming(ConsumeMode.PUSH, topic, topic));
            awaitSendsTo(application, topic, "broker-a");

            balancer.silencePresentConnections();

            servers.addBrokerAndAwaitSends(application, topic);
            // Without pushes, the consumer's own connection is replaced only after a poll and four timeouts.
            awaitWithin(
                    Duration.ofSeconds(25),
                    application,
                    "the consumer's new route",
                    () -> application.assignedBrokers(topic).contains("broker-b"));
            awaitAllConsumed(application, application, System.currentTimeMillis());
        }
    }

    @Test
    void theAgentUsesTheTlsTheKeyAndTheNamespaceOfTheApplication() throws Exception {
        Credentials reader = new Credentials("application", "the-secret-of-the-application");
        Credentials brokerKey = new Credentials("brokers", "the-secret-of-the-brokers");
        Path policy = PropertiesFile.write(
                lab.directory("policy").resolve("access.properties"),
                Map.of(
                        "mode",
                        "enforce",
                        "anonymous",
                        "none",
                        "members.key",
                        "nodes",
                        "key.nodes.role",
                        "operator",
                        "key.nodes.secret",
                        "the-secret-of-the-nodes",
                        "key.application.role",
                        "reader",
                        "key.application.secret",
                        reader.secret(),
                        "key.brokers.role",
                        "broker",
                        "key.brokers.secret",
                        brokerKey.secret()));
        RaftnsCluster cluster = RaftnsCluster.start(
                lab,
                1,
                new ReadyzLeaderLookup(),
                Map.of("raft.accessPolicy", policy.toString()),
                List.of("-Dtls.server.mode=enforcing"));
        cluster.awaitReady(TIMEOUT);
        StockBroker broker = StockBroker.start(
                lab,
                BrokerSpec.master(RocketmqVersion.V5_5_0, "broker-a", cluster.nameServers())
                        .withLocalUsers()
                        .with("innerClientAuthenticationCredentials", StockCredentials.json(brokerKey))
                        .withFlag("-Dtls.enable=true")
                        .withFlag("-Dtls.server.mode=permissive"));
        broker.awaitReady();

        for (String client : Rounds.releases("4.7.1 5.5.1", "4.9.7").toList()) {
            String namespace = "tenant" + client.replace(".", "");
            ApplicationSpec secured = ApplicationSpec.of(client, cluster.nameServers())
                    .onJava(Jdks.java8())
                    .withoutTimers()
                    .withFlags("-Dtls.enable=true")
                    .signingWith(reader)
                    .inNamespace(namespace);
            // Stock reconnects after each timeout. With TLS on a busy machine, the next requests then fail too.
            StockApplication producer = startReady(
                    lab,
                    secured.withFlags(StockHome.KEEP_CONNECTION_AFTER_TIMEOUT)
                            .sending(SendMode.SYNC, TOPIC, PER_SECOND));
            StockApplication consumer =
                    startReady(lab, secured.withAgent("poll=30s").consuming(ConsumeMode.PUSH, TOPIC, "lab-group"));

            createTopic(broker, namespace + "%" + TOPIC);

            awaitSendsTo(producer, TOPIC, "broker-a");
            awaitWithin(
                    Duration.ofSeconds(10),
                    producer,
                    "a message before the agent's first poll",
                    () -> !consumer.receipts().isEmpty());
            assertStartedOnce(consumer);
            producer.child().kill();
            consumer.child().kill();
        }
    }

    private static ApplicationSpec oldClient(String nameServers) {
        return ApplicationSpec.of("4.7.1", nameServers).withoutTimers().withAgent();
    }
}
