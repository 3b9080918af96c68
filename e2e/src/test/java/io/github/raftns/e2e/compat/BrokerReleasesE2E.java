package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.it.BrokerScenario.client;
import static io.github.raftns.e2e.it.BrokerScenario.exchangeMessages;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.testkit.Group;
import io.github.raftns.testkit.RawFrame;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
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
 * Registers stock brokers from 4.3 on, with and without ACL or TLS, with one cluster, and reads their own log files.
 * The tests share the brokers and run in order, because the later ones disturb them.
 */
@Tag(Group.COMPAT)
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class BrokerReleasesE2E {
    private static final int NODES = 3;
    private static final int PERIODS = 3;
    private static final String NO_FENCE = "cannot be fenced early";
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);

    /** No address is exempt, so the broker refuses every request that is not signed. */
    private static final String ACCOUNTS = """
            accounts:
              - accessKey: lab-admin
                secretKey: lab-secret
                admin: true
            """;

    private final List<StockBroker> brokers = new ArrayList<>();
    private Lab lab;
    private RaftnsCluster cluster;

    @BeforeAll
    @Timeout(480)
    void start() throws Exception {
        lab = Lab.open("broker-releases");
        cluster = RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup());
        cluster.awaitReady(READY_TIMEOUT);
        Files.writeString(BrokerLogs.rocketmqHome(lab).resolve("conf/plain_acl.yml"), ACCOUNTS);
        for (BrokerSpec spec : List.of(
                master(OtherRelease.V4_3_2, "plain"),
                master(OtherRelease.V4_7_1, "plain"),
                master(RocketmqVersion.V4_9_7, "plain"),
                master(RocketmqVersion.V5_5_0, "plain"),
                master(OtherRelease.V5_5_1, "plain"),
                master(RocketmqVersion.V4_9_7, "acl").with("aclEnable", "true"),
                withAuthentication(master(RocketmqVersion.V5_5_0, "acl")),
                master(RocketmqVersion.V4_9_7, "tls").withFlag("-Dtls.server.mode=enforcing"),
                master(RocketmqVersion.V5_5_0, "tls").withFlag("-Dtls.server.mode=enforcing"))) {
            brokers.add(StockBroker.startWithTopics(lab, spec, List.of(topicOf(spec))));
        }
        for (StockBroker broker : brokers) {
            broker.awaitReady();
            Routes.awaitWritable(cluster, topicOf(broker.spec()), broker);
        }
    }

    @AfterAll
    void close() throws IOException {
        lab.close();
    }

    @Test
    @Order(1)
    void noHealthyBrokerLogsARecurringWarningOrErrorOrLeavesTheRoutes() throws Exception {
        BrokerLogs.assertNothingRecurs(brokers, PERIODS);

        assertThat(cluster.awaitLeader(READY_TIMEOUT).meters().removals()).isZero();
    }

    @Test
    @Order(2)
    void nsBrokersSaysWhichBrokerCannotBeFencedEarly() throws Exception {
        List<String> rows = Ns.run(lab, cluster, "brokers").output().lines().toList();

        assertThat(rows)
                .filteredOn(row -> row.contains("v4-9-7-acl"))
                .singleElement()
                .asString()
                .contains(NO_FENCE);
        assertThat(rows)
                .filteredOn(row -> row.contains("v5-5-0-plain"))
                .singleElement()
                .asString()
                .doesNotContain(NO_FENCE);
    }

    @Test
    @Order(3)
    void messagesPassThroughTheOldestAndTheNewestBrokers() throws Exception {
        List<String> topics = brokers.stream()
                .map(StockBroker::spec)
                .filter(spec -> spec.version() instanceof OtherRelease)
                .map(BrokerReleasesE2E::topicOf)
                .toList();

        exchangeMessages(lab, client(RocketmqVersion.V4_9_7, cluster.nameServers()), topics);
    }

    /** Without this, the first test would also pass on log files that it cannot read. */
    @Test
    @Order(4)
    void aRepeatedRequestThatABrokerCannotReadIsFoundInItsLog() throws Exception {
        for (StockBroker broker : brokers) {
            Map<String, Long> before = BrokerLogs.warningsAndErrors(broker);

            await("a recurring warning or error of " + broker.spec().name())
                    .atMost(Routes.TIMEOUT)
                    .pollInterval(Routes.POLL)
                    .until(() -> {
                        sendUnreadableFrame(broker);
                        return !BrokerLogs.recurringSince(before, broker).isEmpty();
                    });
        }
    }

    @Test
    @Order(5)
    void everyKilledBrokerLeavesTheRoutesBeforeItsLeaseEnds() throws Exception {
        for (StockBroker broker : brokers) {
            broker.process().kill();
        }

        for (StockBroker broker : brokers) {
            Routes.awaitOnAllNodes(cluster, topicOf(broker.spec()), "none", String::isEmpty);
        }
    }

    private BrokerSpec master(StockRelease release, String kind) {
        String name = "v" + release.number().replace('.', '-') + "-" + kind;
        return BrokerLogs.loggingMaster(lab, release, name, cluster.nameServers());
    }

    /** Turns on the ACL of 5.3 and later, which has replaced {@code aclEnable}. */
    private static BrokerSpec withAuthentication(BrokerSpec spec) {
        return spec.with("authenticationEnabled", "true")
                .withLocalUsers()
                .with("initAuthenticationUser", "{\"username\":\"lab-admin\",\"password\":\"lab-secret\"}")
                .with(
                        "innerClientAuthenticationCredentials",
                        "{\"accessKey\":\"lab-admin\",\"secretKey\":\"lab-secret\"}");
    }

    private static String topicOf(BrokerSpec spec) {
        return "Topic-" + spec.name();
    }

    /** Every release logs such a frame, with or without ACL or TLS. Waits until it has closed the connection. */
    private static void sendUnreadableFrame(StockBroker broker) throws IOException {
        try (Socket socket =
                new Socket(broker.address().host(), broker.address().port())) {
            socket.setSoTimeout(Math.toIntExact(Routes.TIMEOUT.toMillis()));
            socket.getOutputStream().write(RawFrame.json("not JSON").bytes());
            socket.getInputStream().readNBytes(1);
        }
    }
}
