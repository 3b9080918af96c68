package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.LogEvents;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills or pauses a stock master, and checks when its slave acts as master. A 5.x slave by default uses
 * the requests that 4.9 NameServers understand ({@code GET_ROUTEINFO_BY_TOPIC} and {@code QUERY_DATA_VERSION}), or else
 * those of 5.x alone ({@code GET_BROKER_MEMBER_GROUP} and {@code BROKER_HEARTBEAT}). Both ways are tested.
 */
@Tag(Group.COMPAT)
@Timeout(480)
final class ActingMasterE2E {
    private static final Logger LOG = LoggerFactory.getLogger(ActingMasterE2E.class);

    private static final int NODES = 3;
    private static final String TOPIC = "LabTopic";
    private static final int REPLICAS_OF_A_GROUP = 901;
    /** A slave logs this when it begins to act, whether it was told or has asked. */
    private static final Pattern ACTS = Pattern.compile("Min broker changed, old: 0-\\S+, new 1-");

    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(60);
    /** Its own time without a contact is ten seconds. */
    private static final Duration EXPIRY_TIMEOUT = Duration.ofSeconds(60);
    /** A broker that comes back first agrees with the other replicas of its group. */
    private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(200);

    static Stream<Boolean> compatibleWithOldNameServers() {
        return TestJvm.isFullForm() ? Stream.of(false, true) : Stream.of(false);
    }

    @ParameterizedTest(name = "compatibleWithOldNameSrv={0}")
    @MethodSource("compatibleWithOldNameServers")
    void everyNodeLetsTheSlaveActWhileTheMasterIsGoneAndTellsItSo(boolean compatible) throws Exception {
        LOG.info("compatibleWithOldNameSrv={}", compatible);
        try (Lab lab = Lab.open("acting-master-" + compatible)) {
            RaftnsCluster cluster = startCluster(lab);
            BrokerSpec spec = actingMasterOf(cluster).with("compatibleWithOldNameSrv", Boolean.toString(compatible));
            StockBroker master = startRegistered(lab, cluster, spec);
            StockBroker slave = startRegistered(lab, cluster, spec.asSlave(1));
            new MqAdmin(lab, spec.version()).createTopic(cluster.nameServers(), master, TOPIC);
            bothAreThere(cluster, master, slave, REGISTRATION_TIMEOUT);
            LOG.info("master and slave are known to all nodes");

            master.process().kill();
            theSlaveActs(cluster, slave);
            slave.awaitLogged(told(1), EXPIRY_TIMEOUT);
            LOG.info("the slave acts and was told");

            master.process().restart();
            bothAreThere(cluster, master, slave, RETURN_TIMEOUT);
            slave.awaitLogged(told(0), EXPIRY_TIMEOUT);
            LOG.info("the master is back and the slave was told");
            ChildExit verified = Ns.verifyDeep(lab, cluster);
            assertThat(verified.output()).contains("equal on " + NODES + " nodes");
        }
    }

    @Test
    void aSlaveActsForAHungMasterOnlyWhenItsLeaseEnds() throws Exception {
        try (Lab lab = Lab.open("acting-master-hangs")) {
            RaftnsCluster cluster = startCluster(lab);
            BrokerSpec spec = actingMasterOf(cluster).with("brokerNotActiveTimeoutMillis", "30000");
            StockBroker master = startRegistered(lab, cluster, spec);
            StockBroker slave = startRegistered(lab, cluster, spec.asSlave(1));
            new MqAdmin(lab, spec.version()).createTopic(cluster.nameServers(), master, TOPIC);
            bothAreThere(cluster, master, slave, REGISTRATION_TIMEOUT);
            HostPort leader = cluster.awaitLeader(READY_TIMEOUT).address();
            long begun = System.nanoTime();
            long actedBefore = slave.linesLogged(ACTS);

            master.process().pause();

            await().atMost(EXPIRY_TIMEOUT)
                    .until(() -> eventsSince(cluster, begun).contains("fence"));
            await("the end of the lease")
                    .atMost(EXPIRY_TIMEOUT)
                    .pollInterval(POLL)
                    .until(() -> {
                        String route =
                                RawClient.route(leader, TOPIC, ASK_TIMEOUT).body();
                        boolean unchanged = route.contains(master.address().toString()) && route.contains("\"perm\":6");
                        boolean acts = slave.linesLogged(ACTS) > actedBefore;
                        if (!unchanged || acts) {
                            assertThat(RawClient.brokers(leader, ASK_TIMEOUT).getBrokersList())
                                    .as("the registered brokers, once the slave acts or the route is %s", route)
                                    .hasSize(1);
                        }
                        return acts;
                    });
            theSlaveActs(cluster, slave);
        }
    }

    private static List<String> eventsSince(RaftnsCluster cluster, long sinceNanos) {
        return cluster.events(sinceNanos).stream().map(LogEvents.Event::name).toList();
    }

    private static RaftnsCluster startCluster(Lab lab) throws InterruptedException {
        RaftnsCluster cluster = RaftnsCluster.start(
                lab,
                NODES,
                new ReadyzLeaderLookup(),
                Map.of("supportActingMaster", "true", "notifyMinBrokerIdChanged", "true"));
        cluster.awaitReady(READY_TIMEOUT);
        return cluster;
    }

    private static BrokerSpec actingMasterOf(RaftnsCluster cluster) {
        return BrokerSpec.master(RocketmqVersion.V5_5_0, "broker-a", cluster.nameServers())
                .with("enableSlaveActingMaster", "true")
                .with("registerNameServerPeriod", "10000");
    }

    private static StockBroker startRegistered(Lab lab, RaftnsCluster cluster, BrokerSpec spec)
            throws InterruptedException {
        StockBroker broker = StockBroker.start(lab, spec);
        broker.awaitReady();
        for (RaftnsNode node : cluster.nodes()) {
            broker.awaitKnownTo(node.address());
        }
        return broker;
    }

    /** What a stock broker logs when the notification of the smallest id in its group (905) arrives. */
    private static Pattern told(int id) {
        return Pattern.compile("min broker id changed, prev -?\\d+, new " + id + "\\b");
    }

    private static void bothAreThere(RaftnsCluster cluster, StockBroker master, StockBroker slave, Duration timeout) {
        String both = "{\"0\":\"%s\",\"1\":\"%s\"}".formatted(master.address(), slave.address());
        for (RaftnsNode node : cluster.nodes()) {
            awaitRoute(node, timeout, body -> body.contains("\"brokerAddrs\":" + both) && body.contains("\"perm\":6"));
        }
    }

    /** In routes it stands in the master's place and nothing can be written; as a replica it keeps its own id. */
    private static void theSlaveActs(RaftnsCluster cluster, StockBroker slave) throws IOException {
        String inItsPlace = "{\"0\":\"%s\"}".formatted(slave.address());
        String itself = "{1:\"%s\"}".formatted(slave.address());
        Map<String, String> group = Map.of(
                "clusterName",
                slave.spec().cluster(),
                "brokerName",
                slave.spec().name());
        for (RaftnsNode node : cluster.nodes()) {
            awaitRoute(
                    node,
                    EXPIRY_TIMEOUT,
                    body -> body.contains("\"brokerAddrs\":" + inItsPlace) && body.contains("\"perm\":4"));
            List<RawResponse> replicas = List.of(
                    RawClient.clusterInfo(node.address(), ASK_TIMEOUT),
                    RawClient.ask(node.address(), REPLICAS_OF_A_GROUP, group, ASK_TIMEOUT));
            assertThat(replicas)
                    .as("members by node %s", node.id())
                    .allSatisfy(answer -> assertThat(answer.body()).contains("\"brokerAddrs\":" + itself));
        }
    }

    private static void awaitRoute(RaftnsNode node, Duration timeout, Predicate<String> wanted) {
        await("route by node " + node.id())
                .atMost(timeout)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> RawClient.route(node.address(), TOPIC, ASK_TIMEOUT).body(), wanted);
    }
}
