package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.MOVE_TIME;
import static io.github.raftns.e2e.it.AgentScenario.TIMEOUT;
import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.awaitWithin;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Rounds;
import io.github.raftns.e2e.it.ProxyScenario;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ProxySpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockProxy;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the agent in the releases and modes of RocketMQ's proxy. */
@Tag(Group.COMPAT)
@Timeout(420)
final class AgentInProxyE2E {
    private static final String TOPIC = "orders";

    /** Every broker has this group. In local mode, 5.5.1 starts no consumer of one that does not exist yet. */
    private static final String EXISTING_GROUP = "TOOLS_CONSUMER";

    private final Lab lab = Lab.open("agent-in-proxy");

    @AfterEach
    void close() throws IOException {
        lab.close();
    }

    /** {@code AgentInProxyIT} has 5.5.0. */
    static Stream<String> inClusterMode() {
        return Rounds.releases("5.2.0", "5.3.3 5.4.0 5.5.1");
    }

    @ParameterizedTest
    @MethodSource("inClusterMode")
    void inClusterModeItGetsPushedRoutesAvoidsAPausedBrokerAndLeavesAHungNode(String release) throws Exception {
        ProxyScenario scenario = new ProxyScenario(lab, release, 3);
        scenario.aNewTopicAndANewBrokerReachTheProxy();
        scenario.onlyOrdinarySendsAvoidAPausedBroker();
        scenario.aKilledBrokerKeepsItsMessageGroupsUntilTheProxyPolls();
        assertStartedOnce(scenario.proxy().process());
        assertLeavesItsHungNode(scenario.proxy(), scenario.cluster(), scenario.application());
    }

    static Stream<String> inLocalMode() {
        return Rounds.releases("5.5.1", "5.2.0");
    }

    @ParameterizedTest
    @MethodSource("inLocalMode")
    void inLocalModeItGetsPushedRoutesAndLeavesAHungNode(String release) throws Exception {
        RaftnsCluster cluster = TwoBrokers.startCluster(lab, 3);
        StockProxy proxy = StockProxy.startWithBroker(
                lab,
                ProxySpec.of(release, cluster.nameServers()).withoutTimers().withProcess(ApplicationSpec::withAgent),
                master("broker-a", cluster),
                List.of(TOPIC));
        proxy.awaitReady();
        StockApplication application = startReady(
                lab,
                proxy.grpcApplication()
                        .sending(SendMode.ASYNC, TOPIC, 10)
                        .consuming(ConsumeMode.POP, TOPIC, EXISTING_GROUP));
        awaitState(application, "a message", () -> !application.receipts().isEmpty());

        StockBroker.startWithTopics(lab, master("broker-b", cluster), List.of(TOPIC));

        awaitState(proxy.process(), "the new broker", () -> proxy.route(TOPIC).contains("broker-b"));
        assertStartedOnce(proxy.process(), "RocketMQ proxy " + release + " in local mode");
        assertLeavesItsHungNode(proxy, cluster, application);
    }

    @Test
    void inABrokerItSaysThatItDoesNothing() throws Exception {
        StockBroker broker = StockBroker.start(
                lab,
                master("broker-a", TwoBrokers.startCluster(lab, 1))
                        .withFlag("-javaagent:" + ApplicationBuild.agentJar()));

        assertThat(broker.process()
                        .current()
                        .awaitLine("a line of the agent", line -> line.contains("raftns-agent "), TIMEOUT))
                .contains("has found neither", "does nothing");
    }

    private static BrokerSpec master(String name, RaftnsCluster cluster) {
        return BrokerSpec.master(RocketmqVersion.V5_5_0, name, cluster.nameServers())
                .forPopConsumers();
    }

    private static void assertLeavesItsHungNode(StockProxy proxy, RaftnsCluster cluster, StockApplication application) {
        Set<String> former = proxy.process().nameServers();
        RaftnsNode used = cluster.nodes().stream()
                .filter(node -> former.contains(node.address().toString()))
                .findAny()
                .orElseThrow();
        used.process().pause();
        awaitWithin(
                MOVE_TIME,
                application,
                "the move",
                () -> !proxy.process().nameServers().equals(former));
    }
}
