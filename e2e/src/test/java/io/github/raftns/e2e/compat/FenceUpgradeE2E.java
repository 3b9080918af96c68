package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Lifecycle.PATIENCE;
import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static io.github.raftns.e2e.it.BrokerScenario.SENDS_PER_SECOND;
import static io.github.raftns.e2e.it.BrokerScenario.client;
import static io.github.raftns.e2e.it.BrokerScenario.startProducer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.node.LogEvents;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Rolls a cluster of release 0.4.0 to the present code while one of a topic's two masters is paused and fenced, under a
 * stock producer and consumer. It then finalizes, and changes the order of queues. The first run builds 0.4.0 from the
 * repository's history.
 */
@Tag(Group.COMPAT)
@Timeout(1_200)
final class FenceUpgradeE2E {
    private static final FormerRelease FORMER = FormerRelease.V0_4_0;
    private static final RocketmqVersion STOCK = RocketmqVersion.V5_5_0;
    private static final Duration REGISTRATION_PERIOD = Duration.ofSeconds(10);
    private static final String UNMARKED = "Unmarked";
    private static final String WITH_ITEM = "WithItem";
    private static final String WITH_TYPE = "WithType";
    private static final String QUEUE_ORDER = "raft.stockQueueOrder";
    private static final Pattern QUEUE_DATA = Pattern.compile("\"brokerName\":\"([^\"]+)\",\"perm\":(\\d+)");

    @AutoClose
    private final Lab lab = Lab.open("fence-upgrade", Duration.ofMinutes(20));

    private final long begunNanos = System.nanoTime();
    private RaftnsCluster cluster;
    private StockBroker healthy;
    private StockBroker silent;
    private StockBroker compressing;
    private StockApplication producer;
    private StockApplication consumer;
    private int createdTopics;

    @Test
    void aFenceOutlastsTheUpgradeAndFifoTypesAndStocksQueueOrderWaitForTheFinalize() throws Exception {
        startFormerRelease();

        long pausedMillis = System.currentTimeMillis();
        silent.process().pause();
        Routes.awaitOnAllNodes(cluster, UNMARKED, "without broker-b", route -> !Routes.hasReplica(route, silent));
        awaitSendsTo(producer, UNMARKED, pausedMillis, "broker-a");
        // Sends that wait for the silent master are not listed yet, so the producer may not have polled.
        awaitSends();
        long fencedMillis = System.currentTimeMillis();

        rollDuringTheFence();
        // The restarted nodes have never heard the silent master, and would remove it 70 s after their last election.
        silent.process().resume();
        assertThat(turnOnStocksQueueOrder()).contains("raft.stockQueueOrder needs feature level 4");
        awaitQueues(UNMARKED, "broker-a=6", "broker-b=6");
        finalizeAndLearnTypes();
        awaitNothingLost(producer, consumer);
        assertThat(sendsSince(producer, UNMARKED, fencedMillis)).noneMatch(Send::failed);

        silent.process().pause();
        awaitQueues(UNMARKED, "broker-a=6", "broker-b=4");
        awaitQueues(WITH_ITEM, "broker-a=6", "broker-b=6");
        awaitQueues(WITH_TYPE, "broker-a=6", "broker-b=6");
        silent.process().resume();

        assertThat(turnOnStocksQueueOrder()).contains("success");
        awaitQueues(UNMARKED, "broker-b=6", "broker-a=6");
        awaitSends();
        awaitNothingLost(producer, consumer);
        Lifecycle.verifyDeep(lab, cluster);
        assertThat(cluster.events(begunNanos))
                .extracting(LogEvents.Event::name)
                .doesNotContain("alarm", "damaged", "expiry", "left");
        assertThat(cluster.nodes()).flatMap(Lifecycle::setAside).isEmpty();
        assertANewClusterHasStocksQueueOrder();
    }

    private void startFormerRelease() throws IOException, InterruptedException {
        // Each release is to start from snapshots that the other one wrote.
        Map<String, String> settings = Map.of("raft.snapshotInterval", "3s");
        cluster = RaftnsCluster.startRelease(lab, 3, new ReadyzLeaderLookup(), settings, FORMER.nodeClassPath());
        Lifecycle.awaitVoters(cluster);
        cluster.nameUnorderedTopics("*");
        List<String> topics = List.of(UNMARKED, WITH_ITEM);
        healthy = StockBroker.startWithTopics(lab, master("broker-a").with("forceRegister", "false"), topics);
        silent = StockBroker.startWithTopics(lab, master("broker-b"), topics);
        compressing = StockBroker.start(lab, master("broker-c").with("compressedRegister", "true"));
        for (StockBroker broker : brokers()) {
            BrokerScenario.awaitRegistered(broker, cluster);
            BrokerScenario.createFifoTopic(broker, ownTopic(broker));
        }
        BrokerScenario.createFifoTopic(healthy, WITH_TYPE);
        BrokerScenario.createFifoTopic(silent, WITH_TYPE);
        Lifecycle.ns(lab, cluster, "kv", "put", "ORDER_TOPIC_CONFIG", WITH_ITEM, "broker-a:4;broker-b:4");
        awaitQueues(WITH_TYPE, "broker-a=6", "broker-b=6");

        producer = startProducer(lab, client(STOCK, cluster.nameServers()), UNMARKED);
        consumer =
                startReady(lab, client(STOCK, cluster.nameServers()).consuming(ConsumeMode.PUSH, UNMARKED, "readers"));
        awaitSends();
        awaitNothingLost(producer, consumer);
    }

    private BrokerSpec master(String name) {
        return BrokerSpec.master(STOCK, name, cluster.nameServers())
                .with("registerNameServerPeriod", Long.toString(REGISTRATION_PERIOD.toMillis()))
                .withFirstTransactionCheckAfter(Duration.ofHours(1));
    }

    /** The first node also goes back once. A restarted node starts the silent master's lease again. */
    private void rollDuringTheFence() throws IOException, InterruptedException {
        RaftnsNode first = cluster.nodes().get(0);
        RaftnsNode last = cluster.nodes().get(2);
        upgrade(first);
        registerFifoTopicUnder(last);
        registerFifoTopicUnder(first);

        restart(first, FORMER.nodeClassPath());
        assertThat(queues(first, UNMARKED)).containsExactly("broker-a=6");
        Lifecycle.verifyDeep(lab, cluster);

        upgrade(first);
        upgrade(cluster.nodes().get(1));
        registerFifoTopicUnder(first);
        registerFifoTopicUnder(last);
        assertThat(queues(last, UNMARKED)).containsExactly("broker-a=6");
        assertThat(Ns.run(lab, cluster, "upgrade", "finalize").output())
                .contains("the feature level stays at " + FORMER.featureLevel());
        upgrade(last);
    }

    private void upgrade(RaftnsNode node) throws IOException, InterruptedException {
        restart(node, TestJvm.classPath());

        assertThat(Routes.of(node, UNMARKED)).matches(route -> Routes.hasMaster(route, silent), "has broker-b");
        assertThat(RawClient.clusterInfo(node.address(), PATIENCE).body())
                .contains(silent.address().toString());
        assertThat(queues(node, UNMARKED)).containsExactly("broker-a=6", "broker-b=4");
        assertThat(queues(node, WITH_ITEM)).containsExactly("broker-a=6", "broker-b=6");
        assertThat(queues(node, WITH_TYPE)).containsExactly("broker-a=6", "broker-b=4");
    }

    private void restart(RaftnsNode node, String classPath) throws InterruptedException {
        node.process().terminate(PATIENCE);
        node.process().useClassPath(classPath);
        node.process().restart();
        Lifecycle.awaitVoters(cluster);
        awaitSends();
    }

    private void registerFifoTopicUnder(RaftnsNode leader) throws IOException, InterruptedException {
        cluster.transferLeadership(leader, PATIENCE);
        String topic = "Created" + createdTopics++;
        BrokerScenario.createFifoTopic(healthy, topic);
        BrokerScenario.createFifoTopic(compressing, topic);
        awaitQueues(topic, "broker-a=6", "broker-c=6");
        Lifecycle.verifyDeep(lab, cluster);
        cluster.awaitSnapshots(PATIENCE);
    }

    /** No broker changes its table meanwhile, so the nodes must read again what they have already acknowledged. */
    private void finalizeAndLearnTypes() throws IOException, InterruptedException {
        assertThat(Lifecycle.ns(lab, cluster, "route", WITH_ITEM)).contains("ORDER_TOPIC_CONFIG");
        assertThat(Lifecycle.ns(lab, cluster, "route", WITH_TYPE)).doesNotContain("FIFO");
        await("two registration periods without a log entry")
                .atMost(PATIENCE)
                .during(REGISTRATION_PERIOD.multipliedBy(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(isLogUnchanged());
        List<String> registrations = epochsAndDataVersions();

        Lifecycle.ns(lab, cluster, "upgrade", "finalize");

        await("the types, within two periods and the time that ns takes")
                .atMost(REGISTRATION_PERIOD.multipliedBy(3))
                .untilAsserted(() -> {
                    for (StockBroker broker : brokers()) {
                        assertThat(Lifecycle.ns(lab, cluster, "route", ownTopic(broker)))
                                .contains("FIFO");
                    }
                });
        assertThat(epochsAndDataVersions()).isEqualTo(registrations);
        assertThat(Lifecycle.awaitVoters(cluster).getFeatureLevel()).isEqualTo(Membership.NEWEST_FEATURE_LEVEL);
        assertThat(Lifecycle.ns(lab, cluster, "route", UNMARKED)).doesNotContain("FIFO", "ORDER_TOPIC_CONFIG");
    }

    /** Returns a condition that holds if no entry was applied since it was last asked. */
    private Callable<Boolean> isLogUnchanged() {
        AtomicLong last = new AtomicLong();
        return () -> {
            long applied = cluster.nodes().get(0).meters().appliedIndex();
            return last.getAndSet(applied) == applied;
        };
    }

    private List<String> epochsAndDataVersions() throws IOException {
        return RawClient.brokers(cluster.nodes().get(0).address(), PATIENCE).getBrokersList().stream()
                .map(row -> row.getName() + " " + row.getEpoch() + " " + row.getDataCounter())
                .toList();
    }

    private String turnOnStocksQueueOrder() {
        return new MqAdmin(lab, STOCK)
                .outputOnceAnswered(
                        PATIENCE, "updateNamesrvConfig", "-n", cluster.nameServers(), "-k", QUEUE_ORDER, "-v", "true");
    }

    /** Empty nodes with the same configuration files found a new cluster, with which the brokers register. */
    private void assertANewClusterHasStocksQueueOrder() throws InterruptedException {
        cluster.killAll();
        for (RaftnsNode node : cluster.nodes()) {
            Lifecycle.wipe(node);
        }
        cluster.restartAll();
        Lifecycle.awaitVoters(cluster);
        awaitQueues(UNMARKED, "broker-b=6", "broker-a=6");
    }

    /** Two seconds of sends include a poll of the route. */
    private void awaitSends() throws InterruptedException {
        producer.awaitMoreSends(2 * SENDS_PER_SECOND);
    }

    private void awaitQueues(String topic, String... wanted) {
        for (RaftnsNode node : cluster.nodes()) {
            await("the queues of " + topic + " at node " + node.id())
                    .atMost(Routes.TIMEOUT)
                    .untilAsserted(() -> assertThat(queues(node, topic)).containsExactly(wanted));
        }
    }

    /** Returns each broker name with its permission, in the order of the reply: 6 is read and write, and 4 read. */
    private static List<String> queues(RaftnsNode node, String topic) throws IOException {
        return QUEUE_DATA
                .matcher(Routes.of(node, topic))
                .results()
                .map(found -> found.group(1) + "=" + found.group(2))
                .toList();
    }

    private List<StockBroker> brokers() {
        return List.of(healthy, silent, compressing);
    }

    /** Names a FIFO topic that only this broker has, so that its mark can come from no other. */
    private static String ownTopic(StockBroker broker) {
        return "only-" + broker.spec().name();
    }
}
