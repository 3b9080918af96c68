package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.TIMEOUT;
import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static io.github.raftns.e2e.it.BrokerScenario.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.network.TcpRelay;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs a 4.7.1 producer with the agent against stock brokers that hang, restart, are busy or close its connection.
 * {@code SickBrokerE2E} has the other clients and faults, and the times.
 */
@Timeout(600)
final class SickBrokerIT {
    private static final String AVOIDING = "raftns_broker_avoiding_applications{broker=\"broker-b\"}";

    private static final String RELAY_HOST = "127.0.0.2";

    @AutoClose
    private static Lab serversLab;

    @AutoClose
    private static TcpRelay toBrokerA;

    private static TwoBrokers servers;

    @AutoClose
    private final Lab lab = Lab.open("sick-broker");

    @BeforeAll
    static void startServers() throws IOException, InterruptedException {
        serversLab = Lab.open("sick-broker-servers");
        RaftnsCluster cluster = TwoBrokers.startCluster(serversLab, 1);
        servers = new TwoBrokers(
                serversLab,
                cluster,
                new BrokerPair(start("broker-a", RELAY_HOST, cluster), start("broker-b", "127.0.0.1", cluster)));
        int port = servers.a().address().port();
        toBrokerA = new TcpRelay(RELAY_HOST, port, new HostPort("127.0.0.1", port));
        servers.pair().awaitRegistered(cluster.addresses());
    }

    @Test
    void anApplicationAvoidsAPausedBrokerTellsItsNodeAndUsesItAgain() throws Exception {
        RaftnsNode node = servers.cluster().nodes().get(0);
        StockBroker b = servers.b();
        StockApplication application = startProducer("poll=5s", SendMode.SYNC, TOPIC);
        awaitSendsTo(application, TOPIC, "broker-a", "broker-b");

        whileBrokerBIsPaused(() -> {

            // The client by itself would go on failing half of its sends.
            awaitSendsTo(application, TOPIC, "broker-a");
            awaitState(
                    application,
                    "the MBean",
                    () -> application.status("AvoidedBrokers").contains("broker-b"));
            await("the report").atMost(TIMEOUT).until(() -> node.meters().of(AVOIDING) == 1);
        });

        awaitSendsTo(application, TOPIC, "broker-a", "broker-b");
        await("the next report").atMost(TIMEOUT).until(() -> node.meters().of(AVOIDING) == 0);
        assertThat(application.agentLog())
                .anyMatch(line -> line.contains("raftns-agent avoids broker-b at " + b.address()))
                .anyMatch(line -> line.contains("no longer avoids broker-b"))
                .noneMatch(line -> line.contains("could not"));
    }

    /** On a busy machine, the agent may already avoid the broker or find the other slow too, so the pause is repeated. */
    @Test
    void resendAfterGetsASendThatWaitsAtAPausedBrokerStoredAtTheOther() throws Exception {
        StockApplication application = startProducer("resendAfter=1s", SendMode.SYNC, TOPIC);
        await("a repeated send").atMost(TIMEOUT).until(() -> {
            awaitSendsTo(application, TOPIC, "broker-a", "broker-b");
            long paused = System.currentTimeMillis();
            whileBrokerBIsPaused(
                    () -> awaitSendsTo(application, TOPIC, System.currentTimeMillis() + 1_000, "broker-a"));
            return application.status("Resends").matches("[1-9].*")
                    && sendsSince(application, TOPIC, paused).stream()
                            .anyMatch(send ->
                                    send.broker().equals("broker-a") && send.endMillis() - send.startMillis() >= 1_000);
        });
    }

    /** Without the avoidance, half of the sends go to the busy broker first. */
    @Test
    void aSendThatABusyBrokerRefusesGoesToAnother() throws Exception {
        String topic = servers.newTopic(servers.b(), servers.startBusyBroker());
        StockApplication application = startProducer("avoid=false", SendMode.SYNC, topic);
        awaitSendsTo(application, topic, "broker-b");
        assertStartedOnce(application);
    }

    @Test
    void aRestartBetweenTwoPollsMovesNoKeyAndRepeatsNothing() throws Exception {
        new ShortFaults(servers, lab).assertThatARestartMovesNoKeyAndRepeatsNothing("4.7.1");
    }

    @Test
    void aSendThatWaitsOnAClosedConnectionIsStoredOnce() throws Exception {
        new ShortFaults(servers, lab).assertThatAClosedConnectionAddsNoCopy("4.7.1", 1, toBrokerA, "broker-a");
    }

    /**
     * Keyed sends are neither moved nor retried, so they show how a wait ends. By itself the client lets them time out.
     * Their timeout is long, so that they still wait when the agent of a busy machine sees the close.
     */
    @Test
    void withResendAfterASendThatWaitsOnAClosedConnectionFailsBeforeItsTimeout() throws Exception {
        StockApplication application =
                startProducer("resendAfter=30s", SendMode.ORDERED, TOPIC, "-Dlab.sendMillis=60000");
        awaitSendsTo(application, TOPIC, "broker-a", "broker-b");
        toBrokerA.silencePresentConnections();
        application.awaitMoreSends(12);
        long waiting = System.currentTimeMillis();
        // A send that meets the close before it waits fails in the same way without the agent.
        application.awaitMoreSends(12);
        long closed = System.currentTimeMillis();
        toBrokerA.endPresentConnections();

        awaitState(
                application,
                "the end of a waiting send soon after the close",
                () -> application.sends().stream()
                        .anyMatch(send -> send.startMillis() < waiting
                                && send.endMillis() < closed + 15_000
                                && send.failure().contains("RemotingSendRequestException")));
        assertStartedOnce(application);
    }

    private static void whileBrokerBIsPaused(Runnable steps) throws InterruptedException {
        servers.b().process().pause();
        try {
            steps.run();
        } finally {
            servers.b().process().resume();
        }
    }

    private StockApplication startProducer(String options, SendMode mode, String topic, String... flags)
            throws InterruptedException {
        return startReady(
                lab,
                servers.application("4.7.1")
                        .withAgent(options)
                        .withFlags(flags)
                        .readingMBean()
                        .sending(mode, topic, 20));
    }

    private static StockBroker start(String name, String registeredHost, RaftnsCluster cluster)
            throws InterruptedException {
        BrokerSpec spec = BrokerSpec.master(RocketmqVersion.V5_5_0, name, cluster.nameServers())
                .with("bindAddress", "127.0.0.1");
        return StockBroker.startWithTopics(serversLab, spec, List.of(TOPIC), registeredHost, List.of());
    }
}
