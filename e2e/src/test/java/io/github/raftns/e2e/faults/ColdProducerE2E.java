package io.github.raftns.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ColdProducers;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.traffic.LookupFlood;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that no fault of the nodes makes a stock producer create a topic on the wrong broker. A producer without a
 * route takes any error code for "no such topic" and sends to any broker that creates topics automatically. Here one
 * broker owns the topics and another would create them, so the producer must either reach the owner or see a closed
 * connection.
 */
@Tag(Group.FAULTS)
@Timeout(420)
final class ColdProducerE2E {
    private static final String OWNER = "broker-owner";
    private static final String CREATOR = "broker-creator";
    private static final String TOPIC = "Early";
    /** Created while one node does not listen. */
    private static final String LATE = "Late";
    /** Created while one node is down. */
    private static final String LATER = "Later";

    private static final Duration MAX_STALENESS = Duration.ofSeconds(2);
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration TRIES_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration ADMIN_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(200);

    @Test
    void noProducerIsMisled() throws Exception {
        try (Lab lab = Lab.open("never-harmful")) {
            RaftnsCluster cluster = RaftnsCluster.start(
                    lab, 3, new ReadyzLeaderLookup(), Map.of("raft.maxStaleness", MAX_STALENESS.toMillis() + "ms"));
            cluster.awaitReady(READY_TIMEOUT);
            String nameServers = cluster.nameServers();
            StockBroker owner = StockBroker.start(lab, owner(nameServers));
            StockBroker creator = StockBroker.start(lab, creator(nameServers));
            for (RaftnsNode node : cluster.nodes()) {
                owner.awaitKnownTo(node.address());
                creator.awaitKnownTo(node.address());
            }
            MqAdmin admin = new MqAdmin(lab, RocketmqVersion.V5_5_0);
            createTopic(admin, nameServers, owner, TOPIC);
            cluster.nodes().forEach(node -> awaitRoute(node, TOPIC));

            RaftnsNode victim = cluster.nodes().get(2);
            List<RaftnsNode> others = cluster.nodes().subList(0, 2);
            List<ColdProducers> everywhere = strangers(lab, nameServers, TOPIC);
            List<ColdProducers> all = new ArrayList<>(everywhere);
            List<ColdProducers> atVictim = strangers(lab, victim.address().toString(), TOPIC);
            all.addAll(atVictim);
            awaitSuccesses(all);

            underOverload(victim, all);
            whileTheLeaderIsReplaced(cluster, everywhere);
            all.addAll(withoutALeaderOnANodeThatMissedATopic(lab, admin, cluster, owner));
            all.addAll(whileCatchingUp(lab, admin, victim, others, owner));
            atShutdown(cluster, atVictim, everywhere);

            for (ColdProducers some : all) {
                some.end();
                assertThat(some.misled()).isEmpty();
                assertThat(some.tries()).isNotEmpty();
            }
            for (String topic : List.of(TOPIC, LATE, LATER)) {
                assertThat(creator.topicsFile()).as("topics of %s", CREATOR).doesNotContain('"' + topic + '"');
                for (RaftnsNode node : cluster.nodes()) {
                    assertThat(RawClient.route(node.address(), topic, ASK_TIMEOUT)
                                    .body())
                            .as("route of %s by node %s", topic, node.id())
                            .contains(owner.address().toString())
                            .doesNotContain(creator.address().toString());
                }
            }
        }
    }

    /** The control: where a NameServer answers what it does not know, the harm shows, and these means see it. */
    @Test
    void aRestartedStockNameServerMisleadsThem() throws Exception {
        try (Lab lab = Lab.open("harmful-stock")) {
            StockNameServer nameServer = StockNameServer.start(lab, RocketmqVersion.V5_5_0);
            nameServer.awaitReady();
            String address = nameServer.address().toString();
            StockBroker owner = StockBroker.start(lab, owner(address));
            StockBroker creator = StockBroker.start(lab, creator(address));
            owner.awaitKnownTo(nameServer.address());
            creator.awaitKnownTo(nameServer.address());
            createTopic(new MqAdmin(lab, RocketmqVersion.V5_5_0), address, owner, TOPIC);

            owner.process().pause();
            nameServer.process().kill();
            nameServer.process().restart();
            nameServer.awaitReady();
            creator.awaitKnownTo(nameServer.address());
            List<ColdProducers> all = strangers(lab, address, TOPIC);
            for (ColdProducers some : all) {
                some.awaitSendTo(CREATOR, TRIES_TIMEOUT);
                some.end();
                assertThat(some.misled()).contains("SENT " + CREATOR);
            }
            assertThat(creator.topicsFile()).contains('"' + TOPIC + '"');
            owner.process().resume();
        }
    }

    private static void underOverload(RaftnsNode victim, List<ColdProducers> all) throws Exception {
        try (LookupFlood flood = LookupFlood.begin(victim.address(), TOPIC)) {
            for (ColdProducers some : all) {
                some.awaitTries(5, TRIES_TIMEOUT);
            }
            assertThat(flood.sent()).as("requests of the flood").isGreaterThan(10_000);
        }
        awaitSuccesses(all);
    }

    private static void whileTheLeaderIsReplaced(RaftnsCluster cluster, List<ColdProducers> everywhere)
            throws InterruptedException {
        RaftnsNode leader = cluster.awaitLeader(LEADER_TIMEOUT);
        leader.process().kill();
        for (ColdProducers some : everywhere) {
            some.awaitTries(5, TRIES_TIMEOUT);
        }
        leader.process().restart();
        cluster.awaitReady(READY_TIMEOUT);
        awaitSuccesses(everywhere);
    }

    /** The hardest case: a node that is alone, has stood still, and knows no topic that came meanwhile. */
    private static List<ColdProducers> withoutALeaderOnANodeThatMissedATopic(
            Lab lab, MqAdmin admin, RaftnsCluster cluster, StockBroker owner) throws InterruptedException {
        RaftnsNode victim = cluster.nodes().get(2);
        List<RaftnsNode> others = cluster.nodes().subList(0, 2);
        cluster.awaitLeader(LEADER_TIMEOUT);
        victim.process().pause();
        long stood = System.nanoTime();
        createTopic(admin, others.get(0).address().toString(), owner, LATE);
        others.forEach(node -> awaitRoute(node, LATE));
        await("a pause longer than what counts as fresh")
                .atMost(READY_TIMEOUT)
                .until(() -> System.nanoTime() - stood > MAX_STALENESS.toNanos());
        for (RaftnsNode other : others) {
            other.process().kill();
        }
        victim.process().resume();
        List<ColdProducers> strangers = strangers(lab, victim.address().toString(), LATE);
        for (ColdProducers some : strangers) {
            some.awaitTries(3, TRIES_TIMEOUT);
            assertThat(some.misled()).isEmpty();
        }
        awaitSuccesses(strangers); // the owner repeats its registration, and the node follows it
        for (RaftnsNode other : others) {
            other.process().restart();
        }
        cluster.awaitReady(READY_TIMEOUT);
        return strangers;
    }

    private static List<ColdProducers> whileCatchingUp(
            Lab lab, MqAdmin admin, RaftnsNode victim, List<RaftnsNode> others, StockBroker owner)
            throws InterruptedException {
        victim.process().kill();
        createTopic(admin, others.get(0).address().toString(), owner, LATER);
        others.forEach(node -> awaitRoute(node, LATER));
        List<ColdProducers> strangers = strangers(lab, victim.address().toString(), LATER);
        for (ColdProducers some : strangers) {
            some.awaitTries(1, TRIES_TIMEOUT);
        }
        victim.process().restart();
        awaitSuccesses(strangers);
        return strangers;
    }

    private static void atShutdown(RaftnsCluster cluster, List<ColdProducers> atVictim, List<ColdProducers> everywhere)
            throws InterruptedException {
        for (RaftnsNode node :
                cluster.nodes().stream().sorted((a, b) -> b.id() - a.id()).toList()) {
            node.process().terminate(STOP_TIMEOUT);
            for (ColdProducers some : everywhere) {
                some.awaitTries(3, TRIES_TIMEOUT);
            }
            node.process().restart();
            cluster.awaitReady(READY_TIMEOUT);
        }
        awaitSuccesses(atVictim);
        awaitSuccesses(everywhere);
    }

    /** It creates a topic even while one NameServer stands still: it then waits less long for it than mqadmin waits for the broker. */
    private static BrokerSpec owner(String nameServers) {
        return BrokerSpec.master(RocketmqVersion.V5_5_0, OWNER, nameServers)
                .with("registerNameServerPeriod", "10000")
                .with("registerBrokerTimeoutMills", "2000");
    }

    private static BrokerSpec creator(String nameServers) {
        return BrokerSpec.master(RocketmqVersion.V4_9_7, CREATOR, nameServers)
                .with("registerNameServerPeriod", "10000")
                .with("autoCreateTopicEnable", "true");
    }

    private static List<ColdProducers> strangers(Lab lab, String nameServers, String topic)
            throws InterruptedException {
        List<ColdProducers> strangers = new ArrayList<>();
        for (RocketmqVersion version : RocketmqVersion.values()) {
            strangers.add(ColdProducers.start(lab, version, nameServers, topic, OWNER));
        }
        return strangers;
    }

    private static void awaitSuccesses(List<ColdProducers> strangers) throws InterruptedException {
        for (ColdProducers some : strangers) {
            some.awaitSendTo(OWNER, TRIES_TIMEOUT);
        }
    }

    private static void createTopic(MqAdmin admin, String nameServers, StockBroker broker, String topic)
            throws InterruptedException {
        String address = broker.address().toString();
        admin.begin("updateTopic", "-n", nameServers, "-b", address, "-t", topic, "-r", "4", "-w", "4")
                .awaitLine(
                        "a created topic",
                        line -> line.contains("create topic to " + address + " success"),
                        ADMIN_TIMEOUT);
    }

    private static void awaitRoute(RaftnsNode node, String topic) {
        await("node " + node.id() + " to know " + topic)
                .atMost(REGISTRATION_TIMEOUT)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> RawClient.route(node.address(), topic, ASK_TIMEOUT).code() == 0);
    }
}
