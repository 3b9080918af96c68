package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Figures;
import io.github.raftns.lab.network.Haproxy;
import io.github.raftns.lab.node.LogEvents;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Compares raftns with a stock NameServer when real brokers die or change their master in ways that a node may miss. */
@Tag(Group.COMPAT)
@Timeout(400)
final class ConvergenceE2E {
    private static final String TOPIC = "Converging";

    private static final Pattern REGISTERED = Pattern.compile("register broker.*to name server .* OK");

    private final Lab lab = Lab.open("convergence");
    private final Figures figures = new Figures("convergence");
    private RaftnsCluster cluster;
    private StockNameServer stock;

    @BeforeEach
    void startServers() throws InterruptedException {
        cluster = RaftnsCluster.start(lab, 3, new ReadyzLeaderLookup());
        stock = StockNameServer.start(lab, RocketmqVersion.V5_5_0);
        cluster.awaitReady(Routes.TIMEOUT);
        stock.awaitReady();
    }

    @AfterEach
    void close() throws IOException {
        lab.close();
    }

    @Test
    void aPairThatIsKilledBehindHaproxyLeavesTheRoutes() throws Exception {
        BrokerSpec spec = spec(RocketmqVersion.V5_5_0, "pair").with("bindAddress", "127.0.0.1");
        List<StockBroker> pair = List.of(
                StockBroker.startAs(lab, "127.0.0.2", spec), StockBroker.startAs(lab, "127.0.0.2", spec.asSlave(1)));
        startHaproxy(pair);
        for (StockBroker broker : pair) {
            broker.awaitReady();
        }
        BrokerLogs.awaitHeartbeats(pair, 2);
        Routes.awaitOnAllNodes(
                cluster, "pair", "both", route -> pair.stream().allMatch(each -> Routes.hasReplica(route, each)));

        long killed = System.nanoTime();
        for (StockBroker broker : pair) {
            broker.process().kill();
        }

        await().atMost(Routes.TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> inStock("pair").isEmpty());
        figures.time("pair behind HAProxy", "stock", Duration.ofNanos(System.nanoTime() - killed));
        Routes.awaitOnAllNodes(cluster, "pair", "gone", String::isEmpty);
        figures.time("pair behind HAProxy", "raftns", Duration.ofNanos(System.nanoTime() - killed));
        new Socket("127.0.0.2", pair.get(0).address().port()).close(); // the proxy still accepts connections
    }

    @Test
    void aFollowerThatPausesDuringADledgerElectionDoesNotBringTheFormerMasterBack() throws Exception {
        List<StockBroker> group = startDledgerGroup();
        StockBroker former = awaitMasterInStock(group);
        BrokerLogs.awaitHeartbeats(group, 1);
        RaftnsNode leader = cluster.awaitLeader(Routes.TIMEOUT);
        RaftnsNode follower = cluster.without(leader).nodes().get(0);

        follower.process().pause();
        former.awaitLogged(REGISTERED, former.linesLogged(REGISTERED) + 3, Routes.TIMEOUT); // with all other servers
        long paused = System.nanoTime();
        former.process().pause();
        StockBroker elected =
                awaitMasterInStock(group.stream().filter(each -> each != former).toList());
        Routes.awaitWritable(cluster.without(follower), TOPIC, elected);

        former.process().resume();
        follower.process().resume();

        BrokerLogs.awaitHeartbeats(group, 2);
        assertThat(awaitMasterInStock(group)).isSameAs(elected);
        Routes.awaitWritable(cluster, TOPIC, elected);
        assertThat(leader.events().since(paused))
                .filteredOn(event -> event.isAbout(elected.address().toString()))
                .extracting(LogEvents.Event::name)
                .as("it leaves its id as a slave, and becomes the master once")
                .containsOnlyOnce("left", "up");
    }

    private void startHaproxy(List<StockBroker> brokers) throws IOException {
        Haproxy.start(
                lab,
                List.of(),
                brokers.stream()
                        .map(broker -> broker.address().port())
                        .collect(Collectors.toMap(
                                port -> new HostPort("127.0.0.2", port), port -> new HostPort("127.0.0.1", port))));
    }

    private List<StockBroker> startDledgerGroup() throws InterruptedException {

        List<StockBroker> group = new ArrayList<>();
        for (BrokerSpec spec : spec(RocketmqVersion.V4_9_7, "dledger").asDledgerGroup(lab)) {
            group.add(StockBroker.startWithTopics(lab, spec, List.of(TOPIC)));
        }
        for (StockBroker broker : group) {
            broker.awaitReady();
        }
        return group;
    }

    private BrokerSpec spec(RocketmqVersion version, String name) {
        return BrokerLogs.loggingMaster(lab, version, name, cluster.nameServers() + ";" + stock.address());
    }

    private StockBroker awaitMasterInStock(List<StockBroker> candidates) {
        return await().atMost(Routes.TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> {
                            String route = inStock(TOPIC);
                            return candidates.stream()
                                    .filter(each -> Routes.hasMaster(route, each))
                                    .findFirst();
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    private String inStock(String topic) throws IOException {
        return RawClient.route(stock.address(), topic, Routes.ASK_TIMEOUT).body();
    }
}
