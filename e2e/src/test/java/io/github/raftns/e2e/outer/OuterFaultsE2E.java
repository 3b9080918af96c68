package io.github.raftns.e2e.outer;

import static io.github.raftns.e2e.it.AgentScenario.awaitLeft;
import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Watches faults and changes from outside, with a 4.9.7 and a 5.5.1 application that each send and consume. */
@Tag(Group.FAULTS)
@Timeout(900)
final class OuterFaultsE2E {
    private static final List<String> CLIENTS = List.of("4.9.7", "5.5.1");
    private static final List<String> TOPICS =
            CLIENTS.stream().map(OuterFaultsE2E::topicOf).toList();

    @AutoClose
    private final Lab lab = Lab.open("outer-faults", Duration.ofMinutes(15));

    private final Map<String, StockApplication> applicationsByTopic = new LinkedHashMap<>();

    @AutoClose
    private Outside outside;

    private RaftnsCluster cluster;

    @Test
    void clientsFollowAFailoverAndNoBrokerSeesAnOuterAddress() throws Exception {
        startNodes(1, RaftnsNode.WITH_CONTROLLER, TestJvm.classPath());
        BrokerSpec spec = ControlledGroup.replicaOf(master("broker-a"), cluster.controllers());
        ControlledGroup pair = new ControlledGroup(
                "broker-a",
                List.of(outside.startBroker(spec, TOPICS), outside.startBroker(spec, TOPICS)),
                cluster.controllers());
        StockBroker master = pair.masterIn(pair.awaitInSync());
        String outerHost = outside.publish(pair.brokers().get(0)).host();
        outside.publish(pair.brokers().get(1));
        startApplications(SendMode.SYNC, ApplicationSpec::pollingEverySecond);
        awaitAllSendTo("broker-a");

        master.process().kill();
        awaitAllSendTo("broker-a");
        master.process().restart();

        assertThat(pair.awaitInSync().toString()).doesNotContain(outerHost);
        awaitAllRead();
        for (StockBroker broker : pair.brokers()) {
            assertThat(broker.logged(Pattern.compile(outerHost))).isEmpty();
        }
    }

    @Test
    void aFenceMovesTheSendsOfClientsWithoutTheAgentAndKeepsTheOuterAddress() throws Exception {
        startNodes(1, Map.of(), TestJvm.classPath());
        cluster.nameUnorderedTopics("*");
        StockBroker b = startTwoBrokersAndPublishTheFirst();
        HostPort outerOfB = outside.publish(b);
        // A client never retries these sends, so only a new route can move them.
        startApplications(SendMode.ORDERED, ApplicationSpec::pollingEverySecond);
        awaitAllSendTo("broker-a", "broker-b");

        b.process().pause();
        awaitAllSendTo("broker-a");
        assertThat(outerRoute(cluster.nodes().get(0)))
                .contains(outerOfB.toString(), "\"brokerName\":\"broker-b\",\"perm\":4");
        b.process().resume();

        awaitAllSendTo("broker-a", "broker-b");
        awaitAllRead();
    }

    /** No node fences, the clients never poll, and the agent does not while it gets pushes. */
    @Test
    void theAgentGetsANewMappingPushedAvoidsASickBrokerAndLeavesAHungNode() throws Exception {
        startNodes(3, Map.of("raft.fenceAfter", "0s"), TestJvm.classPath());
        StockBroker b = startTwoBrokersAndPublishTheFirst();
        startApplications(SendMode.SYNC, spec -> spec.withoutTimers().withAgent());
        applicationsByTopic
                .values()
                .forEach(application -> awaitState(
                        application,
                        "pushes",
                        () -> application.agentLog().toString().contains("gets pushed routes")));
        awaitAllSendTo("broker-a");

        outside.publish(b);
        awaitAllSendTo("broker-a", "broker-b");

        b.process().pause();
        awaitAllSendTo("broker-a");
        await("the agents' reports")
                .atMost(AgentScenario.TIMEOUT)
                .until(() -> Lifecycle.ns(lab, cluster, "clients").contains("broker-b is avoided by 2 of 2"));
        b.process().resume();
        awaitAllSendTo("broker-a", "broker-b");

        assertThat(applicationsByTopic.values())
                .flatMap(StockApplication::nameServers)
                .isNotEmpty()
                .isSubsetOf(outside.nameServers().split(";"));
        for (RaftnsNode node : cluster.nodes()) {
            node.process().pause();
            applicationsByTopic
                    .values()
                    .forEach(application -> awaitLeft(
                            application, outside.atGateway(node.outerAddress()).toString()));
            node.process().resume();
            Lifecycle.awaitVoters(cluster);
        }
        Lifecycle.ns(lab, cluster, "drain", "broker-a");
        awaitAllSendTo("broker-b");
        awaitAllRead();
        applicationsByTopic.values().forEach(AgentScenario::assertStartedOnce);
    }

    @Test
    void mappingsThatWereStoredUnderTheFormerReleaseServeFromTheFirstUpgradedNodeOn() throws Exception {
        startNodes(
                3, Map.of("raft.snapshotInterval", "3s"), FormerRelease.latest().nodeClassPath());
        StockBroker b = startTwoBrokersAndPublishTheFirst();
        HostPort outerOfB = outside.publish(b);
        cluster.awaitSnapshots(AgentScenario.TIMEOUT);
        RaftnsNode first = cluster.nodes().get(0);

        upgrade(first);
        assertThat(outerRoute(first)).contains(outerOfB.toString());

        startApplications(
                SendMode.SYNC,
                spec -> spec.pollingEverySecond()
                        .startingOn(outside.atGateway(first.outerAddress()).toString()));
        awaitAllSendTo("broker-a", "broker-b");
        long warmMillis = System.currentTimeMillis();

        cluster.makeLeader(cluster.nodes().get(2), AgentScenario.TIMEOUT);
        HostPort changed = outside.publish(b);
        Lifecycle.verifyDeep(lab, cluster);
        for (RaftnsNode node : cluster.without(first).nodes()) {
            upgrade(node);
        }

        for (RaftnsNode node : cluster.nodes()) {
            assertThat(outerRoute(node)).contains(changed.toString());
        }
        awaitAllSendTo("broker-a", "broker-b");
        awaitAllRead();
        applicationsByTopic.forEach((topic, application) ->
                assertThat(sendsSince(application, topic, warmMillis)).noneMatch(Send::failed));
        Lifecycle.verifyDeep(lab, cluster);
    }

    private void upgrade(RaftnsNode node) throws InterruptedException {
        node.process().restartWith(TestJvm.classPath(), AgentScenario.TIMEOUT);
        Lifecycle.awaitVoters(cluster);
    }

    private void startNodes(int count, Map<String, String> more, String classPath)
            throws IOException, InterruptedException {
        Map<String, String> settings = new HashMap<>(RaftnsNode.WITH_OUTER_PORT);
        settings.putAll(more);
        cluster = RaftnsCluster.startRelease(lab, count, new ReadyzLeaderLookup(), settings, classPath);
        cluster.awaitReady(AgentScenario.TIMEOUT);
        outside = new Outside(lab, cluster);
    }

    /** Returns the second. */
    private StockBroker startTwoBrokersAndPublishTheFirst() throws IOException, InterruptedException {
        StockBroker a = outside.startBroker(master("broker-a"), TOPICS);
        StockBroker b = outside.startBroker(master("broker-b"), TOPICS);
        outside.publish(a);
        return BrokerScenario.awaitRegistered(b, cluster);
    }

    private BrokerSpec master(String name) {
        return BrokerSpec.master(RocketmqVersion.V5_5_0, name, cluster.nameServers());
    }

    private void startApplications(SendMode mode, UnaryOperator<ApplicationSpec> settings) throws InterruptedException {
        for (String client : CLIENTS) {
            String topic = topicOf(client);
            applicationsByTopic.put(
                    topic,
                    outside.start(settings.apply(ApplicationSpec.of(client, outside.nameServers()))
                            .sending(mode, topic, 10)
                            .consuming(ConsumeMode.PUSH, topic, topic)));
        }
    }

    private void awaitAllSendTo(String... brokers) {
        long since = System.currentTimeMillis();
        applicationsByTopic.forEach((topic, application) -> awaitSendsTo(application, topic, since, brokers));
    }

    private void awaitAllRead() {
        applicationsByTopic.values().forEach(application -> awaitNothingLost(application, application));
    }

    private static String outerRoute(RaftnsNode node) throws IOException {
        return RawClient.route(node.outerAddress(), TOPICS.get(0), AgentScenario.TIMEOUT)
                .body();
    }

    private static String topicOf(String client) {
        return "of-" + client.replace('.', '-');
    }
}
