package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitAllConsumed;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Rounds;
import io.github.raftns.e2e.it.SendClock;
import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.network.TcpRelay;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import io.github.raftns.testkit.RawFrame;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ends the connections to a real broker while sends and pulls wait on them. A 4.x client by itself lets those time out,
 * and does not retry the sends.
 */
@Tag(Group.FAULTS)
@Timeout(300)
final class ClosedConnectionE2E {
    private static final String TOPIC = "orders";
    private static final String RELAY_HOST = "127.0.0.2";
    private static final int PER_SECOND = 40;

    private static final int CLOSES = 8;

    /** Each of the two producers gives a broker four sends in a row, so some then wait at the other broker. */
    private static final int SENDS_BEFORE_A_CLOSE = 12;

    private static Lab serversLab;
    private static RaftnsCluster cluster;
    private static TwoBrokers servers;
    private static TcpRelay toBrokerB;

    @BeforeAll
    static void startServers() throws IOException, InterruptedException {
        serversLab = Lab.open("closed-connections", Duration.ofMinutes(30));
        cluster = TwoBrokers.startCluster(serversLab, 1);
        BrokerPair pair = BrokerPair.start(
                name -> startBroker(name, name.equals(BrokerPair.AFFECTED) ? RELAY_HOST : "127.0.0.1"));
        int port = pair.affected().address().port();
        toBrokerB = new TcpRelay(RELAY_HOST, port, new HostPort("127.0.0.1", port));
        servers = new TwoBrokers(serversLab, cluster, pair.awaitRegistered(cluster.addresses()));
    }

    private static StockBroker startBroker(String name, String registeredHost) throws InterruptedException {
        BrokerSpec spec = BrokerSpec.master(RocketmqVersion.V5_5_0, name, cluster.nameServers())
                .with("bindAddress", "127.0.0.1");
        return StockBroker.startWithTopics(serversLab, spec, List.of(TOPIC), registeredHost, List.of());
    }

    @AfterAll
    static void stopServers() throws IOException {
        serversLab.close();
        toBrokerB.close();
    }

    /** A 5.x client repeats those sends by itself. */
    @ParameterizedTest
    @CsvSource({"4.7.1, 1", "4.9.7, 1", "5.5.1, 2"})
    void byDefaultTheAgentAddsNoCopyOfAMessage(String client, int copiesMax) throws Exception {
        try (Lab lab = Lab.open("closed-connection")) {
            new ShortFaults(servers, lab)
                    .assertThatAClosedConnectionAddsNoCopy(client, copiesMax, toBrokerB, "broker-b");
        }
    }

    static Stream<String> clients() {
        return Rounds.releases("4.7.1 5.5.1", "4.9.7");
    }

    @ParameterizedTest
    @MethodSource("clients")
    void withResendAfterRequestsThatWaitOnAClosedConnectionAreRetried(String client) throws Exception {
        try (Lab lab = Lab.open("closed-connection")) {
            StockApplication application = startReady(
                    lab,
                    ApplicationSpec.of(client, cluster.nameServers())
                            .withAgent("resendAfter=30s")
                            // A broker forgets a consumer with its connection, until the next heartbeat.
                            .withFlags("-Dlab.timerMillis=1000")
                            .sending(SendMode.SYNC, TOPIC, PER_SECOND)
                            .sending(SendMode.ASYNC, TOPIC, PER_SECOND)
                            .consuming(ConsumeMode.PUSH, TOPIC, "group-" + client.replace('.', '-')));
            awaitSendsTo(application, TOPIC, "broker-a", "broker-b");
            awaitAllConsumed(application, application);
            awaitSendsTo(application, TOPIC, "broker-a", "broker-b");

            long began = System.currentTimeMillis();
            List<Long> closes = new ArrayList<>();
            for (int round = 0; round < CLOSES; round++) {
                toBrokerB.silencePresentConnections();
                application.awaitMoreSends(SENDS_BEFORE_A_CLOSE);
                closes.add(System.currentTimeMillis());
                toBrokerB.sendToClients(lateReplies());
                toBrokerB.endPresentConnections();
                awaitSendsTo(application, TOPIC, "broker-a", "broker-b");
            }

            long ended = System.currentTimeMillis();
            long afterAnyTimeout = ended + 5_000;
            awaitSendsTo(application, TOPIC, afterAnyTimeout, "broker-a", "broker-b");
            SendClock clock = new SendClock(application);
            assertThat(sendsSince(application, TOPIC, began))
                    .anyMatch(send -> closes.stream()
                            .anyMatch(close -> send.startMillis() < close - 50 && send.endMillis() >= close))
                    .filteredOn(Send::failed)
                    .as("a send that waits on a closed connection times out while the others are quick")
                    .allMatch(clock::explainsTimeoutOf);
            // A closed pull is repeated after 3 s, and one that times out only after 30 s.
            awaitAllConsumed(application, application, ended);
            assertStartedOnce(application);
        }
    }

    /**
     * A 5.x client misses a close only if another send has replaced the connection before it handles that close. These
     * replies keep it from doing so for a few sends. It logs each of them, so thousands would hold the close back for longer
     * than a send's timeout on a busy machine.
     */
    private static byte[] lateReplies() {
        byte[] reply = RawFrame.request(0, -1, RawFrame.REPLY, "{}", "").bytes();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        IntStream.range(0, 600).forEach(number -> all.writeBytes(reply));
        return all.toByteArray();
    }
}
