package io.github.raftns.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.lab.rocketmq.UpdateTopicRequest;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Holds the steps that the tests with stock brokers on node processes share. */
public final class BrokerScenario {
    public static final int NODES = 3;
    public static final String TOPIC = "LabTopic";
    public static final int SENDS_PER_SECOND = 20;

    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(200);

    private BrokerScenario() {}

    /** Waits until a broker that was just started is known to every node, and returns it. */
    public static StockBroker awaitRegistered(StockBroker broker, RaftnsCluster cluster) throws InterruptedException {
        return broker.awaitRegistered(cluster.addresses());
    }

    /** Creates a topic with a request to the broker, which saves starting {@code mqadmin}. */
    public static void createTopic(StockBroker broker, String topic) throws IOException {
        updateTopic(broker, topic, true);
    }

    /** Creates or changes a topic. It is writable in any case. */
    public static void updateTopic(StockBroker broker, String topic, boolean readable) throws IOException {
        updateTopic(broker, topic, readable, "");
    }

    /** Creates a topic on a 5.x broker, for which a proxy accepts only messages with a message group. */
    public static void createFifoTopic(StockBroker broker, String topic) throws IOException {
        updateTopic(broker, topic, true, UpdateTopicRequest.FIFO);
    }

    private static void updateTopic(StockBroker broker, String topic, boolean readable, String attributes)
            throws IOException {
        int permission = readable ? UpdateTopicRequest.READ_AND_WRITE : UpdateTopicRequest.WRITE_ONLY;
        Map<String, String> fields = UpdateTopicRequest.fields(topic, 4, permission, attributes);
        RawClient.require(broker.address(), UpdateTopicRequest.CODE, fields);
    }

    /** Describes an application without the agent that soon notices whatever happens to its NameServers. */
    public static ApplicationSpec client(StockRelease release, String nameServers) {
        return ApplicationSpec.of(release.number(), nameServers).pollingEverySecond();
    }

    /** Starts the application with a producer, and waits for its first acknowledgement. */
    public static StockApplication startProducer(Lab lab, ApplicationSpec spec, String topic)
            throws InterruptedException {
        StockApplication producer = AgentScenario.startReady(lab, spec.sending(SendMode.SYNC, topic, SENDS_PER_SECOND));
        producer.awaitMoreSends(1);
        return producer;
    }

    /** Sends and reads messages on each topic with an application, and ends it. */
    public static void exchangeMessages(Lab lab, ApplicationSpec client, List<String> topics)
            throws InterruptedException {
        ApplicationSpec spec = client;
        for (String topic : topics) {
            spec = spec.sending(SendMode.SYNC, topic, 10).consuming(ConsumeMode.PUSH, topic, "of-" + topic);
        }
        StockApplication application = AgentScenario.startReady(lab, spec);
        for (String topic : topics) {
            AgentScenario.awaitState(
                    application,
                    "ten messages of " + topic,
                    () -> application.receipts().stream()
                                    .filter(receipt -> receipt.topic().equals(topic))
                                    .count()
                            >= 10);
        }
        AgentScenario.awaitNothingLost(application, application);
        application.child().kill();
    }

    /** Kills the leader with SIGKILL, waits for a successor, and returns the killed node. */
    public static RaftnsNode killLeader(RaftnsCluster cluster) throws InterruptedException {
        RaftnsNode killed = cluster.awaitLeader(LEADER_TIMEOUT);
        killed.process().kill();
        assertThat(cluster.awaitLeader(LEADER_TIMEOUT).id()).isNotEqualTo(killed.id());
        return killed;
    }

    /** A master that registers as often as stock allows, so that it also does so during an outage. */
    public static BrokerSpec spec(RocketmqVersion version, RaftnsCluster cluster) {
        return BrokerSpec.master(version, "broker-a", cluster.nameServers())
                .with("registerNameServerPeriod", "10000")
                .withFlag("-Dtls.server.mode=permissive"); // as it is shipped
    }

    public static void awaitTopic(List<RaftnsNode> nodes, String topic) {
        for (RaftnsNode node : nodes) {
            await("node " + node.id() + " to know " + topic)
                    .atMost(REGISTRATION_TIMEOUT)
                    .pollInterval(POLL)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() ->
                            RawClient.route(node.address(), topic, ASK_TIMEOUT).code() == 0);
        }
    }

    public static void everyNodeHasTheRoute(RaftnsCluster cluster, StockBroker broker) throws IOException {
        for (RaftnsNode node : cluster.nodes()) {
            RawResponse route = RawClient.route(node.address(), TOPIC, ASK_TIMEOUT);
            assertThat(route.code()).as("route by node %s", node.id()).isZero();
            assertThat(route.body()).contains(broker.address().toString());
        }
    }

    public static void allNodesHoldTheSame(Lab lab, RaftnsCluster cluster) throws InterruptedException {
        printsAndSucceeds(Ns.verifyDeep(lab, cluster), "equal on " + NODES + " nodes");
    }

    public static void printsAndSucceeds(ChildExit command, String... wanted) {
        assertThat(command.output()).contains(wanted);
        assertThat(command.code()).as(command.output()).isZero();
    }
}
