package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static io.github.raftns.e2e.it.BrokerScenario.SENDS_PER_SECOND;
import static io.github.raftns.e2e.it.BrokerScenario.TOPIC;
import static io.github.raftns.e2e.it.BrokerScenario.client;
import static io.github.raftns.e2e.it.BrokerScenario.startProducer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.node.LogEvents;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.wire.MemberSummary;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Rolls a cluster of the former release to the present code, back, and forward again, under a stock broker
 * and producer and the native client of that release.
 *
 * <p>In every mix of the two releases, each of them leads once. The first run builds that release from the
 * repository's history.
 */
@Tag(Group.COMPAT)
@Timeout(1_200)
final class RollingUpgradeE2E {
    private static final FormerRelease FORMER = FormerRelease.latest();
    private static final RocketmqVersion STOCK = RocketmqVersion.V5_5_0;
    private static final int LARGE_TABLE = 5_000;

    private final Lab lab = Lab.open("rolling-upgrade", Duration.ofMinutes(20));
    private final long begunNanos = System.nanoTime();
    private final List<String> createdTopics = new ArrayList<>();
    private final List<Socket> simulated = new ArrayList<>();
    private RaftnsCluster cluster;
    private StockBroker broker;
    private StockApplication producer;
    private FormerClient writer;

    @BeforeEach
    void startFormerRelease() throws InterruptedException {
        // Each release is to start from snapshots that the other one wrote.
        Map<String, String> settings = Map.of("raft.snapshotInterval", "3s");
        cluster = RaftnsCluster.startRelease(lab, 3, new ReadyzLeaderLookup(), settings, FORMER.nodeClassPath());
        Lifecycle.awaitVoters(cluster);
        broker = StockBroker.startWithTopics(lab, BrokerScenario.spec(STOCK, cluster), List.of(TOPIC));
        BrokerScenario.awaitRegistered(broker, cluster);
        BrokerScenario.awaitTopic(cluster.nodes(), TOPIC);
        producer = startProducer(lab, client(STOCK, cluster.nameServers()), TOPIC);
        writer = new FormerClient(lab, FORMER, cluster);
        writer.awaitMoreWrites();
    }

    @AfterEach
    void close() throws IOException {
        for (Socket connection : simulated) {
            connection.close();
        }
        lab.close();
    }

    @Test
    void noSendFailsAndNoWriteIsLostOnTheWayForwardBackAndForwardAgain() throws Exception {
        rollTo(TestJvm.classPath());
        assertThat(releases()).doesNotContain(FORMER.version());
        rollTo(FORMER.nodeClassPath());
        assertThat(releases()).containsOnly(FORMER.version());
        rollTo(TestJvm.classPath());
        assertThat(releases()).doesNotContain(FORMER.version());
        finalizeAndHeal();

        writer.kill();
        assertThat(producer.failedSends()).isEmpty();
        assertThat(writer.failures()).isEmpty();
        assertThat(Lifecycle.keys(cluster)).containsAll(writer.acknowledged());
        createdTopics.forEach(topic -> BrokerScenario.awaitTopic(cluster.nodes(), topic));
        for (RaftnsNode node : cluster.nodes()) {
            assertThat(Lifecycle.setAside(node)).isEmpty();
            assertThat(node.events().since(begunNanos))
                    .extracting(LogEvents.Event::name)
                    .doesNotContain("alarm", "damaged");
            assertThat(node.events().since(begunNanos))
                    .filteredOn(event -> event.isAbout(broker.address().toString()))
                    .extracting(LogEvents.Event::name)
                    .doesNotContain("fence", "expiry", "left");
        }
        assertThat(Lifecycle.ns(lab, cluster, "upgrade", "status"))
                .contains("feature level: " + Membership.NEWEST_FEATURE_LEVEL, "finalizing is not due");
    }

    private void rollTo(String classPath) throws IOException, InterruptedException {
        RaftnsNode last = cluster.nodes().get(2);
        for (RaftnsNode node : cluster.nodes()) {
            await("a snapshot of node " + node.id())
                    .atMost(WAIT_LIMIT)
                    .until(() -> node.meters().snapshotIndex() > 0);
            node.process().restartWith(classPath, WAIT_LIMIT);
            Lifecycle.awaitVoters(cluster);
            if (node != last) {
                assertThat(releases()).hasSize(2);
                changeRoutes(node, last);
                changeRoutes(last, node);
            }
            awaitTraffic();
            Lifecycle.verifyDeep(lab, cluster);
            if (node == cluster.nodes().getFirst()) {
                healUnderTheFormerRelease(node, classPath);
            }
        }
    }

    /** An empty node can only join by installing the leader's snapshot, and one of this release refuses plain peers. */
    private void healUnderTheFormerRelease(RaftnsNode node, String classPath) throws InterruptedException {
        Lifecycle.wipe(node);
        node.process().restart();
        boolean isNew = classPath.equals(TestJvm.classPath());
        if (isNew) {
            await().atMost(WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(node.readiness()).contains("heal under 0.7.0"));
            node.process().restartWith(FORMER.nodeClassPath(), WAIT_LIMIT);
        }
        Lifecycle.awaitVoters(cluster);
        if (isNew) {
            node.process().restartWith(classPath, WAIT_LIMIT);
            Lifecycle.awaitVoters(cluster);
        }
    }

    /** After finalizing, an empty node of the former release is a stranger, and one with the key heals. */
    private void finalizeAndHeal() throws IOException, InterruptedException {
        ChildProcess status = Ns.start(lab, cluster.nameServers(), "status");
        assertThat(status.awaitExit(WAIT_LIMIT)).isOne();
        assertThat(status.toString()).contains("any host can join");
        Lifecycle.ns(lab, cluster, "upgrade", "finalize");
        Lifecycle.ns(lab, cluster, "status", "--wait");

        RaftnsNode leader = cluster.awaitLeader(WAIT_LIMIT);
        RaftnsNode node = cluster.without(leader).nodes().getFirst();
        long wiped = System.nanoTime();
        Lifecycle.wipe(node);
        node.process().useClassPath(FORMER.nodeClassPath());
        node.process().restart();
        await("its refusal")
                .atMost(WAIT_LIMIT)
                .until(() -> leader.events().since(wiped).stream()
                        .anyMatch(event -> event.line().contains("this server requires TLS")));
        assertThat(node.isReady()).isFalse();

        node.process().restartWith(TestJvm.classPath(), WAIT_LIMIT);
        Lifecycle.awaitVoters(cluster);
        awaitTraffic();
    }

    private Set<String> releases() {
        return await("the release of every member")
                .atMost(WAIT_LIMIT)
                .until(
                        () -> Lifecycle.awaitVoters(cluster).getMembersList().stream()
                                .map(MemberSummary::getVersion)
                                .collect(Collectors.toSet()),
                        versions -> !versions.contains(""));
    }

    /** The leader must take a registration from the follower, which runs the other release, and expire it. */
    private void changeRoutes(RaftnsNode leader, RaftnsNode follower) throws IOException, InterruptedException {
        cluster.transferLeadership(leader, WAIT_LIMIT);
        forwardTableAndChange(follower);
        registerSilentBroker(follower);

        String topic = "created-" + createdTopics.size();
        BrokerScenario.createTopic(broker, topic);
        BrokerScenario.awaitTopic(cluster.nodes(), topic);
        createdTopics.add(topic);

        awaitTraffic();
        for (RaftnsNode node : cluster.nodes()) {
            await("the expiry at node " + node.id())
                    .atMost(WAIT_LIMIT)
                    .until(() -> !RawClient.clusterInfo(node.address(), WAIT_LIMIT)
                            .body()
                            .contains("silent"));
        }
    }

    /** Sends a large table and then one changed topic to the follower alone. Only that topic may enter the log. */
    private void forwardTableAndChange(RaftnsNode follower) throws IOException, InterruptedException {
        String prefix = "large-" + createdTopics.size();
        BrokerTable table = BrokerTable.of(createdTopics.size(), prefix, LARGE_TABLE);
        Socket connection =
                new Socket(follower.address().host(), follower.address().port());
        simulated.add(connection);
        connection.setSoTimeout((int) WAIT_LIMIT.toMillis());
        long whole = appliedBytesOf(table, connection, follower);
        assertThat(appliedBytesOf(table.changed(), connection, follower)).isLessThan(whole / 2);
        for (RaftnsNode node : cluster.nodes()) {
            await("the changed topic")
                    .atMost(WAIT_LIMIT)
                    .until(() -> RawClient.route(node.address(), BrokerTable.topic(prefix, 0), WAIT_LIMIT)
                            .body()
                            .contains("\"writeQueueNums\":9"));
        }
    }

    private static long appliedBytesOf(BrokerTable table, Socket connection, RaftnsNode node)
            throws IOException, InterruptedException {
        long before = node.meters().appliedBytes();
        OutgoingRequest request = table.registration();
        connection
                .getOutputStream()
                .write(RawClient.frame(
                        request.code(), request.extFields(), request.body().toByteArray()));
        assertThat(RawClient.read(connection).code()).isZero();
        return node.meters().appliedBytes() - before;
    }

    private static void registerSilentBroker(RaftnsNode node) throws IOException {
        Map<String, String> fields = Map.of(
                "clusterName", "silent",
                "brokerName", "silent",
                "brokerId", "0",
                "brokerAddr", "127.255.255.255:10911",
                "haServerAddr", "127.255.255.255:10912",
                "heartbeatTimeoutMillis", "2000");
        RawResponse response = RawClient.ask(node.address(), RequestCode.REGISTER_BROKER, fields, WAIT_LIMIT);
        assertThat(response.code()).as("%s", response).isZero();
    }

    /** The producer asks for its route once a second. */
    private void awaitTraffic() throws IOException, InterruptedException {
        producer.awaitMoreSends(SENDS_PER_SECOND);
        writer.awaitMoreWrites();
        BrokerScenario.everyNodeHasTheRoute(cluster, broker);
    }
}
