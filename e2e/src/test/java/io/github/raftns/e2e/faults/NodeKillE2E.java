package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static io.github.raftns.e2e.it.BrokerScenario.NODES;
import static io.github.raftns.e2e.it.BrokerScenario.SENDS_PER_SECOND;
import static io.github.raftns.e2e.it.BrokerScenario.TOPIC;
import static io.github.raftns.e2e.it.BrokerScenario.allNodesHoldTheSame;
import static io.github.raftns.e2e.it.BrokerScenario.awaitRegistered;
import static io.github.raftns.e2e.it.BrokerScenario.awaitTopic;
import static io.github.raftns.e2e.it.BrokerScenario.client;
import static io.github.raftns.e2e.it.BrokerScenario.everyNodeHasTheRoute;
import static io.github.raftns.e2e.it.BrokerScenario.killLeader;
import static io.github.raftns.e2e.it.BrokerScenario.spec;
import static io.github.raftns.e2e.it.BrokerScenario.startProducer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.node.ScrapedMetrics;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.RouteProbe;
import io.github.raftns.lab.rocketmq.RouteProbe.RouteAnswer;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs stock brokers and clients while the leader, or every node, is killed and restarted. */
@Tag(Group.FAULTS)
@Timeout(300)
final class NodeKillE2E {

    private static final int MESSAGES = 3 * SENDS_PER_SECOND;
    private static final String GROUP = "lab-group";
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);

    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(45);

    private static final Duration POLL = Duration.ofMillis(200);

    @ParameterizedTest(name = "{0}, round {1}")
    @MethodSource("io.github.raftns.e2e.Rounds#ofEldestVersion")
    void noSendFailsAndNoMessageIsLostWhileTheLeaderIsKilledAndComesBack(RocketmqVersion version, int round)
            throws Exception {
        try (Lab lab = Lab.open("leader-killed-" + version.number() + "-" + round)) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup());
            cluster.awaitReady(READY_TIMEOUT);
            StockBroker broker = awaitRegistered(StockBroker.start(lab, spec(version, cluster)), cluster);
            createTopic(lab, broker, cluster);
            // before the heartbeats are watched, since the broker makes a topic for its group
            StockApplication receiver =
                    startReady(lab, client(version, cluster.nameServers()).consuming(ConsumeMode.PUSH, TOPIC, GROUP));
            awaitTopic(cluster.nodes(), "%RETRY%" + GROUP);
            steadyHeartbeatsWriteNothing(cluster);

            StockApplication producer = startProducer(lab, client(version, cluster.nameServers()), TOPIC);
            producer.awaitMoreSends(MESSAGES);
            RaftnsNode killed = killLeader(cluster);
            producer.awaitMoreSends(MESSAGES);
            killed.process().restart();
            cluster.awaitReady(READY_TIMEOUT);
            producer.awaitMoreSends(MESSAGES);

            assertThat(producer.failedSends()).isEmpty();
            awaitNothingLost(producer, receiver);
            adminSeesTheSameOnEveryNode(new MqAdmin(lab, version), cluster, broker);
            allNodesHoldTheSame(lab, cluster);
        }
    }

    @ParameterizedTest(name = "{0}, round {1}")
    @MethodSource("io.github.raftns.e2e.Rounds#ofEldestVersion")
    void aColdClientGetsTheRouteAtItsFirstAskAfterAFullRestartThoughTheBrokerIsSilent(
            RocketmqVersion version, int round) throws Exception {
        try (Lab lab = Lab.open("all-restarted-" + version.number() + "-" + round)) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup());
            cluster.awaitReady(READY_TIMEOUT);
            // one of the brokers here speaks in binary headers, which must make no difference
            boolean binary = version == RocketmqVersion.V5_5_0;
            BrokerSpec spec = spec(version, cluster);
            StockBroker broker =
                    awaitRegistered(StockBroker.start(lab, binary ? spec.withBinaryHeaders() : spec), cluster);
            assertThat(broker.awaitReady()).contains("serializeType=" + (binary ? "ROCKETMQ" : "JSON"));
            createTopic(lab, broker, cluster);
            everyNodeHasTheRoute(cluster, broker);

            broker.process().pause();
            cluster.killAll();
            cluster.restartAll();
            cluster.awaitReady(READY_TIMEOUT);

            RouteAnswer answer = RouteProbe.ask(lab, version, cluster.nameServers(), TOPIC);
            assertThat(answer.found()).as(answer.toString()).isTrue();
            assertThat(answer.detail()).contains(broker.spec().name());
            everyNodeHasTheRoute(cluster, broker);
            allNodesHoldTheSame(lab, cluster);
        }
    }

    /** A topic that every node knows. */
    private static void createTopic(Lab lab, StockBroker broker, RaftnsCluster cluster) throws InterruptedException {
        new MqAdmin(lab, broker.spec().version()).createTopic(cluster.nameServers(), broker, TOPIC);
        awaitTopic(cluster.nodes(), TOPIC);
    }

    /** Every node hears of every heartbeat, and no entry comes of it. */
    private static void steadyHeartbeatsWriteNothing(RaftnsCluster cluster) throws InterruptedException {
        Map<Integer, ScrapedMetrics> before = new TreeMap<>();
        for (RaftnsNode node : cluster.nodes()) {
            before.put(node.id(), node.meters());
        }
        for (RaftnsNode node : cluster.nodes()) {
            long wanted = before.get(node.id()).renewals() + 2;
            await("two heartbeats at node " + node.id())
                    .atMost(REGISTRATION_TIMEOUT)
                    .pollInterval(POLL)
                    .until(() -> node.meters().renewals() >= wanted);
        }
        for (RaftnsNode node : cluster.nodes()) {
            ScrapedMetrics now = node.meters();
            assertThat(now.appliedIndex())
                    .as("applied index of node %s", node.id())
                    .isEqualTo(before.get(node.id()).appliedIndex());
            assertThat(now.otherRegistrations())
                    .as("registrations of node %s that were no renewals", node.id())
                    .isEqualTo(before.get(node.id()).otherRegistrations());
        }
    }

    /** Nine commands that start at once would time out on a busy machine, while they load their classes. */
    private static void adminSeesTheSameOnEveryNode(MqAdmin admin, RaftnsCluster cluster, StockBroker broker) {
        String address = broker.address().toString();
        cluster.nodes().forEach(node -> {
            String nameServer = node.address().toString();
            assertThat(admin.outputOnceAnswered(READY_TIMEOUT, "clusterList", "-n", nameServer))
                    .contains(broker.spec().name(), address);
            assertThat(admin.outputOnceAnswered(READY_TIMEOUT, "topicList", "-n", nameServer))
                    .contains(TOPIC);
            assertThat(admin.outputOnceAnswered(READY_TIMEOUT, "topicRoute", "-n", nameServer, "-t", TOPIC))
                    .contains(address);
        });
    }
}
