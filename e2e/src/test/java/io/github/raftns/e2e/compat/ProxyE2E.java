package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.it.AgentScenario.awaitNothingLost;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static io.github.raftns.e2e.it.BrokerScenario.SENDS_PER_SECOND;
import static io.github.raftns.e2e.it.BrokerScenario.client;
import static io.github.raftns.e2e.it.BrokerScenario.startProducer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.ProxySpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.lab.rocketmq.StockProxy;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.testkit.Group;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stock proxy in cluster mode finds its brokers through a cluster of ours, and serves producers that know nothing of either. */
@Tag(Group.COMPAT)
@Timeout(420)
final class ProxyE2E {
    private static final int NODES = 3;
    private static final int MESSAGES = 3 * SENDS_PER_SECOND;
    private static final String BY_REMOTING = "ByRemoting";
    private static final String BY_GRPC = "ByGrpc";
    private static final Credentials BROKER = new Credentials("broker", "secret-of-the-broker");
    private static final Credentials PROXY = new Credentials("proxy", "secret-of-the-proxy");
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);

    @Test
    void producersThatKnowTheProxyAloneReachTheBroker() throws Exception {
        try (Lab lab = Lab.open("proxy")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup());
            cluster.awaitReady(READY_TIMEOUT);
            String nameServers = cluster.nameServers();
            StockBroker broker = StockBroker.start(
                    lab,
                    BrokerSpec.master(RocketmqVersion.V5_5_0, "broker-a", nameServers)
                            .forPopConsumers());
            broker.awaitReady();
            for (RaftnsNode node : cluster.nodes()) {
                broker.awaitKnownTo(node.address());
            }
            MqAdmin admin = new MqAdmin(lab, RocketmqVersion.V5_5_0);
            admin.createTopic(nameServers, broker, BY_REMOTING);
            admin.createTopic(nameServers, broker, BY_GRPC);
            StockProxy proxy = StockProxy.startReady(lab, ProxySpec.of("5.5.0", nameServers));
            proxy.warmUp(BY_REMOTING, broker.spec().name());

            everyMessageArrives(
                    lab,
                    nameServers,
                    BY_REMOTING,
                    startProducer(
                            lab, client(RocketmqVersion.V5_5_0, proxy.remoting().toString()), BY_REMOTING));
            StockApplication byGrpc = startReady(
                    lab,
                    proxy.grpcApplicationWithTls(BY_GRPC)
                            .sending(SendMode.ASYNC, BY_GRPC, 20)
                            .consuming(ConsumeMode.PUSH, BY_GRPC, "lab-group"));
            AgentScenario.awaitState(
                    byGrpc, MESSAGES + " sends", () -> byGrpc.sends().size() >= MESSAGES);
            awaitNothingLost(byGrpc, byGrpc);
            assertThat(byGrpc.failedSends()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProxyWithAReadersKeyWorksWhereAnonymousCallersMayDoNothing(boolean withAgent) throws Exception {
        try (Lab lab = Lab.open("signing-proxy")) {
            Path policy = lab.directory("security").resolve("access.properties");
            writePolicy(policy, "audit");
            RaftnsCluster cluster = RaftnsCluster.start(
                    lab, 1, new ReadyzLeaderLookup(), Map.of("raft.accessPolicy", policy.toString()));
            cluster.awaitReady(READY_TIMEOUT);
            StockBroker broker = StockBroker.startWithTopics(
                    lab,
                    BrokerSpec.master(RocketmqVersion.V5_5_0, "broker-a", cluster.nameServers())
                            .with("innerClientAuthenticationCredentials", StockCredentials.json(BROKER))
                            .withLocalUsers(),
                    List.of(BY_REMOTING));
            broker.awaitReady();
            Routes.awaitWritable(cluster, BY_REMOTING, broker);
            writePolicy(policy, "enforce");
            await("a refusal of anonymous callers")
                    .atMost(READY_TIMEOUT)
                    .until(() -> RawClient.clusterInfo(cluster.nodes().get(0).address(), READY_TIMEOUT)
                                    .code()
                            == ResponseCode.NO_PERMISSION);

            StockProxy proxy = StockProxy.startReady(
                    lab,
                    ProxySpec.of("5.5.0", cluster.nameServers())
                            .signingWith(PROXY)
                            .withProcess(
                                    process -> withAgent ? process.withAgent().readingMBean() : process));

            proxy.warmUp(BY_REMOTING, broker.spec().name());
            StockApplication producer = startProducer(
                    lab, client(RocketmqVersion.V5_5_0, proxy.remoting().toString()), BY_REMOTING);
            producer.awaitMoreSends(MESSAGES);

            assertThat(producer.failedSends()).isEmpty();
            if (withAgent) {
                await("a watch of the proxy's routes and one of its consumer's, signed by their key")
                        .atMost(READY_TIMEOUT)
                        .until(() ->
                                proxy.process().status("InstancesWithPushes").equals("2"));
            }
        }
    }

    private static void writePolicy(Path file, String mode) {
        PropertiesFile.write(
                file,
                Map.of(
                        "mode", mode,
                        "anonymous", "none",
                        "members.key", "nodes",
                        "key.nodes.role", "operator",
                        "key.nodes.secret", "secret-of-the-nodes",
                        "key.broker.role", "broker",
                        "key.broker.secret", BROKER.secret(),
                        "key.proxy.role", "reader",
                        "key.proxy.secret", PROXY.secret()));
    }

    private static void everyMessageArrives(Lab lab, String nameServers, String topic, StockApplication producer)
            throws InterruptedException {
        producer.awaitMoreSends(MESSAGES);
        assertThat(producer.failedSends()).isEmpty();
        StockApplication receiver = startReady(
                lab, client(RocketmqVersion.V5_5_0, nameServers).consuming(ConsumeMode.PUSH, topic, "of-" + topic));
        AgentScenario.awaitAllConsumed(producer, receiver, System.currentTimeMillis());
        producer.child().kill();
        receiver.child().kill();
    }
}
