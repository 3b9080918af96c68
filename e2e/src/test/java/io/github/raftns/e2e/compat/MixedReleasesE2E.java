package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.UpdateTopicRequest;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RouteText;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Rolls a cluster of the former release to the present code, after naming all topics as unordered. While both
 * releases run, their nodes must give the same routes at the same index, or the consumers of one group would divide
 * different lists of queues. The first run builds the former release from the repository's history.
 */
@Tag(Group.COMPAT)
@Timeout(1_200)
final class MixedReleasesE2E {
    private static final String UNMARKED = "Unmarked";
    private static final Map<String, String> ATTRIBUTES = Map.of(
            UNMARKED,
            "",
            "FIFO",
            UpdateTopicRequest.FIFO,
            "LITE",
            "+message.type=LITE",
            "COMPACTION",
            "+cleanup.policy=COMPACTION");

    @AutoClose
    private final Lab lab = Lab.open("mixed-releases", Duration.ofMinutes(20));

    private NameServers servers;
    private RaftnsCluster cluster;
    /** A pair in controller mode, which stays writable while the other broker is fenced. */
    private ControlledGroup group;

    private StockBroker plain;

    @Test
    void theFormerReleaseGivesTheSameRoutesUnderALeaderOfEither() throws Exception {
        startFormerRelease();
        List<RaftnsNode> nodes = cluster.nodes();

        upgrade(nodes.get(0));
        fenceDrainAndFailOverUnder(nodes.get(0), UNMARKED);
        upgrade(nodes.get(1));
        fenceDrainAndFailOverUnder(nodes.get(2), UNMARKED);
        upgrade(nodes.get(2));
        plain.process().pause();
        awaitEqualRoutes(Set.of(UNMARKED));
        Lifecycle.ns(lab, cluster, "topics", "unordered", "--remove=*");
        awaitEqualRoutes(Set.of());

        Lifecycle.verifyDeep(lab, cluster);
        assertThat(nodes).flatMap(Lifecycle::setAside).isEmpty();
    }

    private void startFormerRelease() throws InterruptedException {
        servers = NameServerSpec.raftns()
                .count(3)
                .withControllers(true)
                .from(FormerRelease.latest().nodeClassPath())
                .start(lab);
        cluster = servers.cluster().orElseThrow();
        Lifecycle.awaitVoters(cluster);
        Lifecycle.ns(lab, cluster, "topics", "unordered", "--add=*");
        group = ControlledGroup.start(lab, master(BrokerPair.HEALTHY), 2, servers.controllers());
        plain = StockBroker.start(lab, master(BrokerPair.AFFECTED));
        for (StockBroker broker : List.of(plain, group.masterIn(group.awaitInSync()))) {
            broker.awaitRegistered(servers.addresses());
            ATTRIBUTES.forEach((topic, attributes) -> broker.createTopic(topic, 4, attributes));
        }
        await("the slave to copy the topics")
                .atMost(WAIT_LIMIT)
                .untilAsserted(() -> assertThat(group.brokers())
                        .allSatisfy(broker -> assertThat(broker.topics()).containsAll(ATTRIBUTES.keySet())));
        awaitEqualRoutes(Set.of());
    }

    private BrokerSpec master(String name) {
        return BrokerSpec.master(RocketmqVersion.V5_5_0, name, cluster.nameServers())
                .with("registerNameServerPeriod", "10000");
    }

    private void upgrade(RaftnsNode node) throws InterruptedException {
        node.process().restartWith(TestJvm.classPath(), WAIT_LIMIT);
        Lifecycle.awaitVoters(cluster);
        awaitEqualRoutes(Set.of());
    }

    private void fenceDrainAndFailOverUnder(RaftnsNode leader, String... closedByAFence) throws InterruptedException {
        cluster.makeLeader(leader, WAIT_LIMIT);
        assertFenceClosesOnly(closedByAFence);

        servers.changeDrain(BrokerPair.AFFECTED, true);
        awaitEqualRoutes(ATTRIBUTES.keySet());
        servers.changeDrain(BrokerPair.AFFECTED, false);
        awaitEqualRoutes(Set.of());

        StockBroker master = group.masterIn(group.awaitInSync());
        StockBroker slave = group.brokers().get(1 - group.brokers().indexOf(master));
        master.process().kill();
        awaitEqualRoutes(routes -> assertThat(routes.values()).allMatch(route -> Routes.hasMaster(route, slave)));
        master.process().restart();
        group.awaitInSync();
        awaitEqualRoutes(Set.of());
    }

    private void assertFenceClosesOnly(String... topics) throws InterruptedException {
        plain.process().pause();
        awaitEqualRoutes(Set.of(topics));
        plain.process().resume();
        awaitEqualRoutes(Set.of());
    }

    private void awaitEqualRoutes(Set<String> closedOnPlainBroker) {
        awaitEqualRoutes(routes -> routes.forEach((topic, route) -> {
            assertThat(route).contains(plain.registeredAddress());
            assertThat(RouteText.writableNames(route))
                    .as("the writable brokers of %s", topic)
                    .containsExactlyInAnyOrderElementsOf(
                            closedOnPlainBroker.contains(topic)
                                    ? List.of(BrokerPair.HEALTHY)
                                    : List.of(BrokerPair.HEALTHY, BrokerPair.AFFECTED));
        }));
    }

    /** Waits until the routes by topic meet the check. Any difference at one index fails at once, also on the way there. */
    private void awaitEqualRoutes(Consumer<Map<String, String>> check) {
        await().atMost(WAIT_LIMIT).pollInterval(Routes.POLL).untilAsserted(() -> {
            List<Long> before = cluster.appliedIndexes();
            Set<Map<String, String>> routes =
                    servers.addresses().stream().map(MixedReleasesE2E::routesAt).collect(Collectors.toSet());
            long listings = servers.addresses().stream()
                    .map(node -> RawClient.require(node, RequestCode.CLUSTER_INFO, Map.of())
                            .body())
                    .distinct()
                    .count();
            assertThat(cluster.appliedIndexes()).isEqualTo(before).containsOnly(before.get(0));
            if (routes.size() > 1 || listings > 1) {
                throw new IllegalStateException("the nodes differ at index " + before.get(0) + ": " + routes);
            }
            check.accept(routes.iterator().next());
        });
    }

    private static Map<String, String> routesAt(HostPort node) {
        Map<String, String> routes = new TreeMap<>();
        for (String topic : ATTRIBUTES.keySet()) {
            try {
                routes.put(
                        topic, RawClient.route(node, topic, Routes.ASK_TIMEOUT).body());
            } catch (IOException failure) {
                throw new AssertionError(node + " did not answer", failure);
            }
        }
        return routes;
    }
}
