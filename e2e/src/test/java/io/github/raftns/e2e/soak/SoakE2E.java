package io.github.raftns.e2e.soak;

import static io.github.raftns.e2e.soak.Activities.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ScrapedMetrics;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs five secured nodes under writes, churn, broker failovers, changes of the leader and installed snapshots. No
 * acknowledged write or message may be lost, no node may keep a former snapshot, and the agent may keep nothing of retired
 * brokers and ended consumers. With {@code -Draftns.soak.minutes=60} or more, each {@link Resource} must also level off.
 */
@Tag(Group.SCALE)
@Timeout(value = 7, unit = TimeUnit.DAYS)
final class SoakE2E {
    private static final Logger LOG = LoggerFactory.getLogger(SoakE2E.class);
    private static final Duration LENGTH =
            Duration.ofMinutes(Long.parseLong(System.getProperty("raftns.soak.minutes", "1")));
    private static final List<String> NODE_FLAGS = Stream.of(
                    System.getProperty("raftns.soak.nodeFlags", "").split(" "))
            .filter(flag -> !flag.isEmpty())
            .toList();
    private static final String AGING = "application";
    private static final String TOPIC = "orders";
    private static final int SENDS_PER_SECOND = 2;

    private Lab lab;
    private SecuredCluster secured;
    private RaftnsCluster cluster;
    private ControlledGroup group;
    private StockApplication application;

    @BeforeEach
    void start() throws Exception {
        lab = Lab.open("soak", LENGTH.plusHours(1));
        secured = SecuredCluster.start(lab, NODE_FLAGS);
        cluster = secured.cluster();
        cluster.awaitReady(WAIT_LIMIT);
        group = ControlledGroup.start(lab, secured.broker(TOPIC), 2, cluster.controllers())
                .signingWith(SecuredCluster.OBSERVER);
        awaitBrokersInSync();
        application = AgentScenario.startReady(
                lab,
                secured.application()
                        .sending(SendMode.SYNC, TOPIC, SENDS_PER_SECOND)
                        .consuming(ConsumeMode.PUSH, TOPIC, "steady"));
        awaitSend();
    }

    @AfterEach
    void close() throws IOException {
        lab.close();
    }

    @Test
    void resourcesLevelOffAndNoAcknowledgedWriteIsLost() throws Exception {
        long firstTerm = cluster.awaitTerm(WAIT_LIMIT);
        try (NameServerClient client = secured.newClient();
                AgingApplication aging = new AgingApplication(lab, secured, client);
                Activities activities = new Activities(LENGTH)) {
            Levels nodeLevels = new Levels(lab.directory("levels").resolve("nodes.tsv"), LENGTH);
            Levels agingLevels = new Levels(lab.directory("levels").resolve(AGING + ".tsv"), LENGTH);
            KvWrites writes = new KvWrites(client);
            Churn churn = new Churn(secured, client, TOPIC, lab.freePort());
            SnapshotInstalls installs = new SnapshotInstalls(cluster, client);
            Duration samplePeriod = period(Duration.ofMinutes(1), 3);
            // The nodes take turns, so that their collections do not pause a majority.
            activities.start(
                    "node samples",
                    samplePeriod.dividedBy(cluster.nodes().size()),
                    installs.betweenPauses(round -> sample(secured.nodeFor(round), nodeLevels)));
            activities.start(
                    "application samples",
                    samplePeriod,
                    round -> agingLevels.add(AGING, Usage.ofApplication(aging.pid())));
            activities.start("writes", KvWrites.PERIOD, writes::write);
            // These periods do not divide a minute, or the samples of one node would always meet the same activity.
            activities.start("topics", Duration.ofSeconds(7), installs.betweenPauses(churn::replaceTopic));
            activities.start("clients", Duration.ofSeconds(13), installs.betweenPauses(churn::runClient));
            activities.start("agents", Duration.ofSeconds(11), installs.betweenPauses(churn::runAgents));
            activities.start("brokers", Duration.ofSeconds(9), installs.betweenPauses(aging::replaceBroker));
            activities.start(
                    "transfers", period(Duration.ofMinutes(2), 2), installs.betweenPauses(this::transferLeadership));
            activities.runToEnd("faults", period(Duration.ofSeconds(150), 1), round -> {
                if (round % 2 == 0) {
                    failOver();
                }
                installs.installOnFollower();
            });

            SoftAssertions softly = new SoftAssertions();
            activities.check(softly);
            softly.assertThat(writes.losses()).as("lost writes").isEmpty();
            List<String> misses = new ArrayList<>(agingLevels.compare(AGING));
            for (RaftnsNode node : cluster.nodes()) {
                misses.addAll(nodeLevels.compare(name(node)));
                softly.assertThatCode(() -> writes.awaitAllOn(node)).doesNotThrowAnyException();
                softly.assertThatCode(() -> checkMetrics(node, firstTerm)).doesNotThrowAnyException();
                softly.assertThatCode(() -> checkTextLogs(node)).doesNotThrowAnyException();
            }
            if (LENGTH.toHours() >= 1) {
                softly.assertThat(misses)
                        .as("resources that have not levelled off")
                        .isEmpty();
            }
            softly.assertThatCode(installs::checkFormerSnapshotsAreDeleted).doesNotThrowAnyException();
            softly.assertThatCode(aging::awaitNothingKept).doesNotThrowAnyException();
            softly.assertThatCode(this::checkSteadyConsumer).doesNotThrowAnyException();
            softly.assertThatCode(this::checkLateConsumer).doesNotThrowAnyException();
            softly.assertThatCode(this::checkEqualStates).doesNotThrowAnyException();
            softly.assertThat(application.agentLog()).anyMatch(line -> line.contains("is active"));
            softly.assertAll();
        }
    }

    /** Shortens a period if the run would have fewer rounds than these. */
    private static Duration period(Duration usual, int roundsMin) {
        return Collections.min(List.of(usual, LENGTH.dividedBy(roundsMin)));
    }

    private static void sample(RaftnsNode node, Levels levels) throws IOException, InterruptedException {
        levels.add(name(node), Usage.ofNode(node));
    }

    private static String name(RaftnsNode node) {
        return "node-" + node.id();
    }

    private void transferLeadership(int round) {
        boolean leads =
                cluster.awaitLeader(WAIT_LIMIT).id() == secured.nodeFor(round).id();
        cluster.transferLeadership(secured.nodeFor(leads ? round + 1 : round), Lifecycle.WAIT_LIMIT);
    }

    private void failOver() throws InterruptedException {
        awaitBrokersInSync();
        StockBroker master = group.masterIn(group.awaitInSync());
        LOG.info("killing the master {}", master.address());
        master.process().kill();
        try {
            awaitSend();
            LOG.info("the other broker has acknowledged a message");
        } finally {
            master.process().restart();
        }
        awaitBrokersInSync();
    }

    /** A stock broker exits if its start fails, which a timeout on a busy machine can cause. */
    private void awaitBrokersInSync() {
        await("both brokers to be in sync")
                .atMost(WAIT_LIMIT)
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    for (StockBroker broker : group.brokers()) {
                        if (!broker.process().isRunning()) {
                            LOG.warn(
                                    "restarting a broker that has ended by itself: {}",
                                    broker.process().current());
                            broker.process().restart();
                        }
                    }
                    return group.isInSync();
                });
    }

    private void awaitSend() {
        long since = System.currentTimeMillis();
        AgentScenario.awaitState(
                application,
                "an acknowledged message",
                () -> AgentScenario.sendsSince(application, TOPIC, since).stream()
                        .anyMatch(send -> !send.failed()));
    }

    private static void checkMetrics(RaftnsNode node, long firstTerm) throws InterruptedException {
        ScrapedMetrics metrics = node.meters();
        LOG.info(
                "node {}: {} new terms with the transfers, {} elections of a master, {} refusals of access",
                node.id(),
                metrics.term() - firstTerm,
                metrics.of("raftns_failover_elections_total"),
                metrics.of("raftns_access_refusals_total{result=\"refused\"}"));
        assertThat(metrics.of("raftns_access_mode{mode=\"enforce\"}"))
                .as("an enforced policy")
                .isOne();
        assertThat(metrics.snapshotIndex())
                .as("the snapshot of node %d", node.id())
                .isPositive();
    }

    /**
     * RocksDB's statistics add 6 KB to a text log every ten minutes, which is too little to show in a folder's level. So
     * this looks for the statistics themselves, of which the first come when a database opens.
     */
    private static void checkTextLogs(RaftnsNode node) throws IOException {
        List<Path> logs = DataFiles.of(node).textLogs();
        assertThat(logs).as("RocksDB's text logs of node %d", node.id()).isNotEmpty();
        for (Path log : logs) {
            assertThat(Files.readAllLines(log).stream().filter(line -> line.contains("DUMPING STATS")))
                    .as("the statistics in %s", log)
                    .isEmpty();
        }
    }

    private void checkSteadyConsumer() {
        List<Send> sends = application.sends();
        long failed = sends.stream().filter(Send::failed).count();
        LOG.info("messages: {} acknowledged, {} failed", sends.size() - failed, failed);
        AgentScenario.awaitNothingLost(application, application);
    }

    /** The steady consumer may have read a message before a failover lost it. */
    private void checkLateConsumer() throws InterruptedException {
        ApplicationSpec late = secured.application().consuming(ConsumeMode.PUSH, TOPIC, "late");
        AgentScenario.awaitNothingLost(application, AgentScenario.startReady(lab, late));
    }

    /** It tries again, because an election can fail the command, while a difference would stay. */
    private void checkEqualStates() {
        Path key =
                StockCredentials.write(SecuredCluster.OBSERVER, secured.files().resolve("observer.yml"));
        await("equal states")
                .atMost(WAIT_LIMIT)
                .pollInSameThread()
                .untilAsserted(() -> Lifecycle.ns(lab, cluster, "verify", "--deep", "--credentials", key.toString()));
    }
}
