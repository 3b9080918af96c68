package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static io.github.raftns.e2e.it.BrokerScenario.SENDS_PER_SECOND;
import static io.github.raftns.e2e.it.BrokerScenario.client;
import static io.github.raftns.e2e.it.BrokerScenario.startProducer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.LogEvents;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows {@code docs/operations/security.md} from an open cluster to an enforced one and through a rotation, while a
 * stock producer sends to two stock brokers. The broker of 5.5.0 gets a key once the audit has named it, and that of
 * 4.9.7 shows a certificate.
 *
 * <p>The rotation replaces the authority, the certificates of the nodes and of the broker, and the secrets of
 * the operator and the broker. Stock peers read their key and certificate only when they start, so the brokers are
 * restarted for it. The producer and the consumer run throughout, and so keep their secret.
 */
@Tag(Group.COMPAT)
@Timeout(900)
final class AccessRolloutE2E {
    private static final Logger LOG = LoggerFactory.getLogger(AccessRolloutE2E.class);

    private static final int NODES = 3;
    private static final String TOPIC = "LabTopic";
    private static final String LATER_TOPIC = "AfterRotation";
    private static final String BROKER_KEY_PROPERTY = "innerClientAuthenticationCredentials";
    private static final String SERVED = "kv config to namespace success";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Every secret begins with it, so that one search finds any of them. */
    private static final String SECRET = "lab-secret-";

    private static final Credentials APP = new Credentials("app", SECRET + "app");
    private static final Keys FORMER = Keys.of("former");
    private static final Keys NEW = Keys.of("new");

    /** The keys that are rotated. */
    private record Keys(Credentials ops, Credentials broker) {
        static Keys of(String generation) {
            return new Keys(
                    new Credentials("ops", SECRET + generation + "-ops"),
                    new Credentials("broker-a", SECRET + generation + "-broker"));
        }
    }

    /** Changes files that the nodes reload. */
    private interface FileChange {
        void make() throws GeneralSecurityException, IOException;
    }

    private final long begunNanos = System.nanoTime();
    private Lab lab;
    private RolloutFiles files;
    private TemporaryAuthority formerAuthority;
    private RaftnsCluster cluster;
    private StockBroker signing;
    private StockBroker certified;
    private StockApplication producer;
    private StockApplication consumer;
    private MqAdmin admin;

    @BeforeEach
    void open() throws GeneralSecurityException {
        lab = Lab.open("access-rollout", Duration.ofMinutes(15));
        files = new RolloutFiles(lab.directory("security"));
        formerAuthority = RolloutFiles.newAuthority("former");
        admin = new MqAdmin(lab, RocketmqVersion.V5_5_0);
    }

    @AfterEach
    void close() throws IOException {
        lab.close();
    }

    @Test
    void noSendFailsFromOpenToEnforcedAndThroughARotation() throws Exception {
        startOpen();
        stillSends("open");
        restartWithAudit();
        stillSends("audit");
        auditNamesThoseWithoutAKeyAndThenStandsStill();
        usePolicy("enforce", "reader", FORMER);
        stillSends("enforce");
        rotate();
        stillSends("rotated");
        bothBrokersRegisterUnderTheirNames();

        // Only this shows that the producer and the consumer are served for their key.
        usePolicy("enforce", "none", NEW);
        BrokerLogs.awaitHeartbeats(List.of(signing, certified), 1);
        stillSends("anonymous callers may do nothing");
        assertThat(logged("access-refused")).isEmpty();

        mqadminPrints(NEW.ops(), SERVED, putKv());
        mqadminPrints(
                StockCredentials.SAMPLE,
                "CODE: 16  DESC: a request to put a key-value item (100) is refused: the role operator is needed",
                putKv());
        mqadminPrints(FORMER.ops(), "does not prove the secret of key ops", putKv());
        everyMessageWasSentAndConsumed();
        noNodeHasLoggedASecret();
    }

    private void startOpen() throws Exception {
        cluster = RaftnsCluster.start(
                lab, NODES, new ReadyzLeaderLookup(), Map.of(), List.of(RolloutFiles.emptyTlsFiles(lab, NODES)));
        cluster.awaitReady(TIMEOUT);
        signing = StockBroker.startWithTopics(
                lab,
                BrokerLogs.loggingMaster(lab, RocketmqVersion.V5_5_0, "broker-a", cluster.nameServers())
                        .withLocalUsers(),
                List.of(TOPIC));
        certified = StockBroker.startWithTopics(
                lab,
                BrokerLogs.loggingMaster(lab, RocketmqVersion.V4_9_7, "broker-b", cluster.nameServers())
                        .withFlag("-Dtls.server.mode=permissive")
                        .withFlag("-Dtls.enable=true")
                        .withFlag("-Dtls.config.file=" + files.issueToBroker(formerAuthority, false)),
                List.of(TOPIC));
        awaitInRoutes(signing);
        awaitInRoutes(certified);
        producer = startProducer(
                lab, client(RocketmqVersion.V5_5_0, cluster.nameServers()).signingWith(APP), TOPIC);
        consumer = startReady(
                lab,
                client(RocketmqVersion.V4_9_7, cluster.nameServers())
                        .signingWith(APP)
                        .consuming(ConsumeMode.PUSH, TOPIC, "rollout"));
    }

    private void restartWithAudit() throws Exception {
        files.trust(formerAuthority);
        files.writePolicy("audit", "reader", keys(FORMER));
        for (RaftnsNode node : cluster.nodes()) {
            files.issue(formerAuthority, node);
            files.writeTlsFile(node);
            restart(node, files.nodeKeys());
        }
    }

    private void restart(RaftnsNode node, Map<String, String> changes) throws InterruptedException {
        node.configure(changes);
        node.process().terminate(TIMEOUT);
        node.process().restart();
        cluster.awaitReady(TIMEOUT);
        awaitStatus("success", status -> true);
    }

    private void auditNamesThoseWithoutAKeyAndThenStandsStill() throws Exception {
        awaitStatus(
                "the broker", status -> status.matches("(?s).*would refuse [^:]* \\((103|322)\\) from anonymous.*"));
        restartSigningBroker(FORMER);
        mqadminPrints(StockCredentials.SAMPLE, SERVED, putKv());
        awaitStatus(
                "mqadmin",
                status -> status.contains(
                        "would refuse a request to put a key-value item (100) from anonymous at 127.0.0.1"));
        List<Long> audited = auditedCounts();
        assertThat(audited).allMatch(count -> count > 0);

        mqadminPrints(FORMER.ops(), SERVED, putKv());
        BrokerLogs.awaitHeartbeats(List.of(signing, certified), 1);

        assertThat(auditedCounts()).isEqualTo(audited);
        assertThat(logged("access-audited"))
                .isNotEmpty()
                .allMatch(line -> line.contains("caller=\"anonymous at 127.0.0.1\""));
    }

    private void restartSigningBroker(Keys keys) throws Exception {
        restart(signing, () -> signing.configure(BROKER_KEY_PROPERTY, StockCredentials.json(keys.broker())));
    }

    private List<Long> auditedCounts() throws InterruptedException {
        List<Long> counts = new ArrayList<>();
        for (RaftnsNode node : cluster.nodes()) {
            counts.add(node.meters().of("raftns_access_refusals_total{result=\"audited\"}"));
        }
        return counts;
    }

    private void rotate() throws Exception {
        TemporaryAuthority newAuthority = RolloutFiles.newAuthority("new");
        usePolicy("enforce", "reader", FORMER, NEW);
        changeCertificates(cluster.nodes(), () -> files.trust(formerAuthority, newAuthority));
        for (RaftnsNode node : cluster.nodes()) {
            changeCertificates(List.of(node), () -> files.issue(newAuthority, node));
        }
        restartSigningBroker(NEW);
        restart(certified, () -> files.issueToBroker(newAuthority, true));
        usePolicy("enforce", "reader", NEW, FORMER);
        usePolicy("enforce", "reader", NEW);
        changeCertificates(cluster.nodes(), () -> files.trust(newAuthority));
        awaitStatus(
                "nodes of the new authority",
                status -> true,
                "--tls-ca",
                files.authorities().toString());
    }

    private void restart(StockBroker broker, FileChange change) throws Exception {
        broker.process().terminate(TIMEOUT);
        Routes.awaitOnAllNodes(
                cluster, TOPIC, "without " + broker.address(), route -> !Routes.hasReplica(route, broker));
        change.make();
        broker.process().restart();
        awaitInRoutes(broker);
        stillSends(broker.spec().name() + " is restarted");
    }

    private void awaitInRoutes(StockBroker broker) throws InterruptedException {
        broker.awaitReady();
        Routes.awaitWritable(cluster, TOPIC, broker);
    }

    private void bothBrokersRegisterUnderTheirNames() throws InterruptedException {
        mqadminPrints(
                NEW.ops(),
                "topicName=" + LATER_TOPIC,
                "updateTopic",
                "-n",
                cluster.nameServers(),
                "-c",
                signing.spec().cluster(),
                "-t",
                LATER_TOPIC);
        Routes.awaitWritable(cluster, LATER_TOPIC, signing);
        Routes.awaitWritable(cluster, LATER_TOPIC, certified);

        String events = Ns.run(
                        lab,
                        cluster,
                        "events",
                        "--credentials",
                        files.credentials(NEW.ops()).toString())
                .output();
        assertThat(events.lines().filter(line -> line.contains(LATER_TOPIC)))
                .as(events)
                .anyMatch(line -> line.contains("key broker-a at 127.0.0.1:"))
                .anyMatch(line -> line.contains("certificate " + RolloutFiles.BROKER_CERTIFICATE + " at 127.0.0.1:"));
    }

    private void everyMessageWasSentAndConsumed() throws InterruptedException {
        producer.child().kill();
        assertThat(producer.failedSends()).isEmpty();
        awaitNothingLost(producer, consumer);
        LOG.info("{} messages were sent and consumed, and no send failed", producer.acknowledgedCount());
    }

    private void noNodeHasLoggedASecret() throws IOException, InterruptedException {
        cluster.killAll();
        Path all = cluster.nodes().get(0).home().getParent();
        List<Path> logs;
        try (Stream<Path> paths = Files.list(all)) {
            logs = paths.filter(path -> path.getFileName().toString().matches("\\d+-raftns-\\d\\.log"))
                    .toList();
        }
        assertThat(logs).as("a log for each start of a node").hasSize(2 * NODES);
        for (Path log : logs) {
            assertThat(Files.readAllLines(log)).as("%s", log).isNotEmpty().noneMatch(line -> line.contains(SECRET));
        }
    }

    /** Waits for three seconds' worth of sends, during which the producer looks its route up again. */
    private void stillSends(String stage) throws InterruptedException {
        producer.awaitMoreSends(3 * SENDS_PER_SECOND);
        assertThat(producer.failedSends())
                .as("failed sends up to the stage '%s'", stage)
                .isEmpty();
        LOG.info("{}: {} sends", stage, producer.acknowledgedCount());
    }

    private void usePolicy(String mode, String anonymous, Keys... generations)
            throws GeneralSecurityException, IOException {
        awaitEvents(cluster.nodes(), "access-policy", () -> files.writePolicy(mode, anonymous, keys(generations)));
    }

    private static void changeCertificates(List<RaftnsNode> nodes, FileChange change)
            throws GeneralSecurityException, IOException {
        awaitEvents(nodes, "tls", change);
    }

    private static void awaitEvents(List<RaftnsNode> nodes, String name, FileChange change)
            throws GeneralSecurityException, IOException {
        long before = System.nanoTime();
        change.make();
        for (RaftnsNode node : nodes) {
            await("event=" + name + " of node " + node.id())
                    .atMost(TIMEOUT)
                    .until(() -> node.events().since(before).stream()
                            .anyMatch(event -> event.name().equals(name)));
        }
    }

    private static List<Credentials> keys(Keys... generations) {
        return Stream.concat(
                        Stream.of(APP), Stream.of(generations).flatMap(keys -> Stream.of(keys.ops(), keys.broker())))
                .toList();
    }

    private List<String> logged(String name) {
        return cluster.events(begunNanos).stream()
                .filter(event -> event.name().equals(name))
                .map(LogEvents.Event::line)
                .toList();
    }

    /** Waits until {@code ns status} succeeds with such an output. */
    private void awaitStatus(String what, Predicate<String> wanted, String... options) {
        String[] command =
                Stream.concat(Stream.of("status"), Stream.of(options)).toArray(String[]::new);
        await("ns status to show " + what)
                .atMost(TIMEOUT)
                .until(() -> Ns.run(lab, cluster, command), exit -> exit.code() == 0 && wanted.test(exit.output()));
    }

    private String[] putKv() {
        return new String[] {"updateKvConfig", "-n", cluster.nameServers(), "-s", "lab", "-k", "k", "-v", "v"};
    }

    private void mqadminPrints(Credentials key, String wanted, String... command) {
        assertThat(admin.signWith(key).outputOnceAnswered(TIMEOUT, command)).contains(wanted);
    }
}
