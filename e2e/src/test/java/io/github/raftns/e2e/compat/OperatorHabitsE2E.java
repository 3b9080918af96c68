package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Does to stock brokers what operators do with a stock NameServer, and checks that the routes follow what the brokers
 * really have. The tests share one cluster, a master and a slave of 4.9.7, and the same of 5.5.0.
 */
@Tag(Group.COMPAT)
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class OperatorHabitsE2E {
    private static final int NODES = 3;
    private static final int WIPE_WRITE_PERM_OF_BROKER = 205;
    private static final int DELETE_TOPIC_IN_NAMESRV = 216;
    private static final String WIPED = "Wiped-";
    private static final String DELETED = "Deleted-";
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(90);

    private final List<StockBroker> masters = new ArrayList<>();
    private Lab lab;
    private RaftnsCluster cluster;

    @BeforeAll
    @Timeout(480)
    void start() throws Exception {
        lab = Lab.open("operator-habits", Duration.ofMinutes(20));
        cluster = RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup());
        cluster.awaitReady(READY_TIMEOUT);
        List<StockBroker> brokers = new ArrayList<>();
        // The first sends its topics only if QUERY_DATA_VERSION is answered "changed", the second in every period.
        for (BrokerSpec spec : List.of(
                master(RocketmqVersion.V4_9_7, "asking").with("forceRegister", "false"),
                master(RocketmqVersion.V5_5_0, "repeating"))) {
            List<String> topics = List.of(WIPED + spec.name(), DELETED + spec.name());
            StockBroker master = StockBroker.startWithTopics(lab, spec, topics);
            masters.add(master);
            brokers.add(master);
            brokers.add(StockBroker.start(lab, spec.asSlave(1)));
        }
        for (StockBroker broker : brokers) {
            broker.awaitReady();
            Routes.awaitOnAllNodes(
                    cluster,
                    topic(WIPED, broker),
                    "with " + broker.address(),
                    route -> Routes.hasReplica(route, broker));
        }
    }

    @AfterAll
    void close() throws IOException {
        lab.close();
    }

    @Test
    void aWipeOutlastsHeartbeatsAndEndsWhenTheMasterIsStoppedAndStarted() throws Exception {
        wipeWritePermissions();
        BrokerLogs.awaitHeartbeats(masters, 1);
        for (StockBroker master : masters) {
            for (RaftnsNode node : cluster.nodes()) {
                assertThat(Routes.of(node, topic(WIPED, master))).contains("\"perm\":4");
            }
        }

        masters.forEach(master -> master.process().askToEnd());
        for (StockBroker master : masters) {
            master.process().awaitEnd(STOP_TIMEOUT);
            master.process().restart();
        }

        awaitWritableMasters();
    }

    @Test
    void aWipeEndsWhenTheMasterIsKilledAndStartedAtOnce() throws Exception {
        wipeWritePermissions();

        for (StockBroker master : masters) {
            master.process().kill();
            master.process().restart();
        }

        awaitWritableMasters();
    }

    @Test
    void aWipeOutlastsTheRestartOfTheLeaderAndEndsWithARestartThatNoNodeSaw() throws Exception {
        wipeWritePermissions();
        RaftnsNode leader = cluster.awaitLeader(READY_TIMEOUT);
        leader.process().kill();
        leader.process().restart();
        cluster.awaitReady(READY_TIMEOUT);
        BrokerLogs.awaitHeartbeats(masters, 2);
        for (StockBroker master : masters) {
            assertThat(Routes.of(leader, topic(WIPED, master))).contains("\"perm\":4");
        }

        cluster.killAll();
        for (StockBroker master : masters) {
            master.process().kill();
            master.process().restart();
        }
        cluster.restartAll();
        cluster.awaitReady(READY_TIMEOUT);

        awaitWritableMasters();
    }

    /** Runs first, because a restart is another reason for a node to ask a broker for its topics. */
    @Test
    @Order(1)
    void aDeletedTopicThatTheBrokerStillHoldsGetsItsRouteBack() throws Exception {
        for (StockBroker master : masters) {
            String topic = topic(DELETED, master);
            Routes.awaitOnAllNodes(cluster, topic, "any", route -> Routes.hasMaster(route, master));
            tellAllNodes(DELETE_TOPIC_IN_NAMESRV, Map.of("topic", topic));
            Routes.awaitOnAllNodes(cluster, topic, "none", String::isEmpty);
        }

        for (StockBroker master : masters) {
            Routes.awaitOnAllNodes(cluster, topic(DELETED, master), "back", route -> Routes.hasMaster(route, master));
        }
    }

    @Test
    void aTopicWithAnEmptyNameDoesNotKeepTheOthersOfAnOldBrokerFromTheRoutes() throws Exception {
        String topic = "BesideTheEmptyName";
        BrokerSpec spec = master(OtherRelease.V4_3_2, "old");
        StockBroker broker = StockBroker.startWithTopics(lab, spec, List.of(topic));
        broker.awaitReady();
        Routes.awaitWritable(cluster, topic, broker);

        new MqAdmin(lab, spec.version())
                .begin(
                        "updateTopic",
                        "-n",
                        cluster.nameServers(),
                        "-b",
                        broker.address().toString(),
                        "-t",
                        "");
        await("a topic with an empty name in the broker's file")
                .atMost(Routes.TIMEOUT)
                .pollInterval(Routes.POLL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> broker.topicsFile().contains("\"topicName\":\"\""));
        // After this the nodes know nothing of the broker, and depend on a table that holds the empty name.
        broker.process().kill();
        Routes.awaitOnAllNodes(cluster, topic, "none", String::isEmpty);
        broker.process().restart();
        broker.awaitReady();

        Routes.awaitWritable(cluster, topic, broker);
        assertThat(Ns.run(lab, cluster, "brokers").output()).containsPattern("SKIPPED TOPIC.*\\nold +0 +\"\"");
    }

    /** A new topic of the broker's own would change its data version, and so heal its routes. */
    private BrokerSpec master(StockRelease release, String name) {
        return BrokerLogs.loggingMaster(lab, release, name, cluster.nameServers())
                .withFirstTransactionCheckAfter(Duration.ofHours(1));
    }

    private void wipeWritePermissions() throws IOException {
        for (StockBroker master : masters) {
            String topic = topic(WIPED, master);
            tellAllNodes(
                    WIPE_WRITE_PERM_OF_BROKER,
                    Map.of("brokerName", master.spec().name()));
            Routes.awaitOnAllNodes(cluster, topic, "read-only", route -> route.contains("\"perm\":4"));
        }
    }

    private void awaitWritableMasters() throws InterruptedException {
        for (StockBroker master : masters) {
            master.awaitReady();
            Routes.awaitWritable(cluster, topic(WIPED, master), master);
        }
    }

    /** Sends a request to one node after the other, as {@code mqadmin} does. */
    private void tellAllNodes(int code, Map<String, String> fields) throws IOException {
        for (RaftnsNode node : cluster.nodes()) {
            RawResponse answer = RawClient.ask(node.address(), code, fields, Routes.TIMEOUT);
            assertThat(answer.code()).as("%s", answer).isZero();
        }
    }

    private static String topic(String prefix, StockBroker broker) {
        return prefix + broker.spec().name();
    }
}
