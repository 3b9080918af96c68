package io.github.raftns.e2e.sites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.FloodResult;
import io.github.raftns.bench.load.FloodTiming;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.RequestSource;
import io.github.raftns.e2e.Figures;
import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.LinkQuality;
import io.github.raftns.lab.network.PacketFilter;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends large topic tables through a cluster whose three sites have slow links. Brokers reach every node at once. */
@Tag(Group.SCALE)
@Timeout(400)
final class ThinLinksE2E {
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(90);
    private static final LinkQuality LINK = LinkQuality.ofRoundTrip(Duration.ofMillis(30));
    private static final int SITES = 3;
    private static final int BROKERS = 30;
    private static final int TOPICS = 10_000;
    /** With names of this length, a table has about 400 kB in the log. */
    private static final String PREFIX = "payment_refund_ledger_audit";

    /** An election takes up to 2.5 s. Ten seconds are when TCP would end the connection. */
    private static final Duration REPLACEMENT_MAX = Duration.ofMillis(7_500);

    private static final Figures FIGURES = new Figures("thin-links");

    private Lab lab;
    private LabNetwork network;
    private BrokerPorts ports;
    private List<LabNetwork.Host> sites;
    private RaftnsCluster cluster;

    @BeforeEach
    void open() throws InterruptedException {
        lab = Lab.open("thin-links");
        network = RootAccess.require("network namespaces", () -> LabNetwork.open(lab));
        ports = new BrokerPorts(network.ownAddress());
    }

    @AfterEach
    void close() throws IOException {
        lab.close();
        if (network != null) {
            ports.close();
            network.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "10, 0.002"})
    void aFloodCausesNoElectionAndEndsWithinTwoPeriods(int megabits, double loss) throws Exception {
        start(LINK.withMegabitsPerSecond(megabits).withLoss(loss));

        assertFloodKeepsTheLeader(megabits + " Mbit/s, loss " + loss, BROKERS, TOPICS);
    }

    /** A full link drops some heartbeats. At this distance, TCP repeats them too late for the default timeout. */
    @Test
    void aLinkThatIsBothLongAndSlowNeedsALongerElectionTimeout() throws Exception {
        start(
                LinkQuality.ofRoundTrip(Duration.ofMillis(250)).withMegabitsPerSecond(5),
                NameServerSpec.raftns().with(Map.of("raft.electionTimeout", "3s")));

        assertFloodKeepsTheLeader("250 ms, 5 Mbit/s, election timeout 3 s", BROKERS, TOPICS);
    }

    @Test
    void noRegistrationFailsIfTheLinkCarriesAllTablesWithinTheBrokersTimeout() throws Exception {
        start(LINK.withMegabitsPerSecond(10));

        FloodResult flood = assertFloodKeepsTheLeader("10 Mbit/s", BROKERS, TOPICS);

        assertThat(flood.refusals() + flood.timeouts()).isZero();
    }

    @Test
    void oneTableThatTakesLongerThanAnyFixedTimeoutCausesNoElection() throws Exception {
        start(LINK.withMegabitsPerSecond(2));

        assertFloodKeepsTheLeader("2 Mbit/s, one table", 1, 6 * TOPICS);
    }

    @Test
    void followersOfTheFormerReleaseTakeHeartbeatsAheadOfEntries() throws Exception {
        start(
                LINK.withMegabitsPerSecond(10),
                NameServerSpec.raftns().from(FormerRelease.latest().nodeClassPath()));
        RaftnsNode current = cluster.nodes().get(0);
        current.process().restartWith(TestJvm.classPath(), WAIT_LIMIT);
        cluster.awaitReady(WAIT_LIMIT);
        cluster.makeLeader(current, WAIT_LIMIT);

        assertFloodKeepsTheLeader("10 Mbit/s, followers of the former release", BROKERS, TOPICS);

        cluster.transferLeadership(cluster.nodes().get(1), WAIT_LIMIT);
        await().atMost(WAIT_LIMIT).until(() -> writes(current));
        cluster.verify(lab);
    }

    /** The second size would need over 10 s on the slowest link that the nodes allow for. */
    @ParameterizedTest
    @ValueSource(ints = {100, 5 * TOPICS})
    void aLeaderWhoseEntriesAreDroppedIsReplacedAlthoughSmallPacketsPass(int topics) throws Exception {
        start(LINK.withMegabitsPerSecond(10));
        RaftnsNode leader = cluster.awaitLeader(WAIT_LIMIT);
        PacketFilter.dropLarge(List.of(sites.get(leader.id() - 1)), sites);

        try (Load load = Load.connect(leader.address(), 1)) {
            FutureTask<FloodResult> registration = inBackground(() -> load.flood(
                    Frames.of(table(0, topics).registration()).sources(1),
                    new FloodTiming(WAIT_LIMIT, Duration.ofSeconds(15), Duration.ofSeconds(15)),
                    new CompletableFuture<>()));
            await("the proposal")
                    .atMost(WAIT_LIMIT)
                    .until(() -> leader.meters().of("raftns_registrations_in_flight") > 0);
            long begin = System.nanoTime();
            await("another leader")
                    .atMost(REPLACEMENT_MAX)
                    .until(() -> cluster.leader().filter(now -> now != leader).isPresent());
            FIGURES.round("entries of " + topics + " topics are dropped", 1, "replaced after " + since(begin));
            assertThat(registration.get().finished()).isFalse();
        }
        assertThat(writes(cluster.awaitLeader(WAIT_LIMIT))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 5})
    void aMasterIsReplacedBeforeTheFloodIsThrough(int megabits) throws Exception {
        start(LINK.withMegabitsPerSecond(megabits));
        ControlledGroup group = startGroup();
        StockBroker master = group.masterIn(group.awaitInSync());
        StockBroker slave = group.brokers().get(1 - group.brokers().indexOf(master));
        long term = cluster.awaitTerm(WAIT_LIMIT);

        try (Load load = Load.connect(cluster.addresses(), BROKERS)) {
            FutureTask<FloodResult> flood = flood(load, BROKERS, TOPICS);
            await("the first broker of the flood").atMost(WAIT_LIMIT).until(() -> routedOfTheFlood() > 0);
            long begin = System.nanoTime();
            master.process().kill();
            for (RaftnsNode node : cluster.nodes()) {
                await("the new master's route")
                        .atMost(WAIT_LIMIT)
                        .pollDelay(Duration.ZERO)
                        .untilAsserted(() -> assertThat(route(node, group.name()))
                                .containsPattern("0\"?:\"" + Pattern.quote(slave.registeredAddress())));
            }
            Duration failover = since(begin);
            long routed = routedOfTheFlood();
            FIGURES.round(
                    megabits + " Mbit/s, a master is killed",
                    1,
                    "routed after " + failover + ", and " + routed + " brokers of the flood");

            assertThat(routed).isLessThan(BROKERS);
            assertThat(flood.get().finished()).isTrue();
        }
        assertThat(cluster.awaitTerm(WAIT_LIMIT)).isEqualTo(term);
    }

    private void start(LinkQuality quality) throws InterruptedException {
        start(quality, NameServerSpec.raftns());
    }

    private void start(LinkQuality quality, NameServerSpec nodes) throws InterruptedException {
        sites = network.sites(SITES, quality);
        cluster = nodes.at(sites.stream().map(NodePlace::on).toList())
                .withControllers(true)
                .withFlags(List.of("-Xms1g", "-Xmx1g"))
                .start(lab)
                .awaitReady()
                .cluster()
                .orElseThrow();
    }

    private ControlledGroup startGroup() throws InterruptedException {
        BrokerSpec spec = ControlledGroup.replicaOf(
                BrokerSpec.master(OtherRelease.V5_5_1, "orders", cluster.nameServers()), cluster.controllers());
        List<StockBroker> brokers = new ArrayList<>();
        for (int replica = 0; replica < 2; replica++) {
            brokers.add(StockBroker.startWithTopics(lab, spec, List.of(spec.name()), network.ownAddress(), List.of()));
        }
        for (StockBroker broker : brokers) {
            broker.awaitRegistered(cluster.addresses());
        }
        return new ControlledGroup(spec.name(), brokers, cluster.controllers());
    }

    private FloodResult assertFloodKeepsTheLeader(String scenario, int brokers, int topics) throws Exception {
        RaftnsNode leader = cluster.awaitLeader(WAIT_LIMIT);
        long term = cluster.awaitTerm(WAIT_LIMIT);
        try (Load load = Load.connect(cluster.addresses(), brokers)) {
            FloodResult flood = flood(load, brokers, topics).get();
            FIGURES.round(scenario, 1, flood + ", " + leader.meters().appliedBytes() + " bytes of entries");

            assertThat(cluster.awaitTerm(WAIT_LIMIT)).as("the term").isEqualTo(term);
            assertThat(flood.finished()).isTrue();
            assertThat(flood.elapsed()).isLessThan(FloodTiming.STOCK.period().multipliedBy(2));
            return flood;
        }
    }

    private FutureTask<FloodResult> flood(Load load, int brokers, int topics) {
        List<RequestSource> registrations = IntStream.range(0, brokers)
                .mapToObj(broker ->
                        Frames.of(table(broker, topics).registration()).sources(SITES))
                .flatMap(List::stream)
                .toList();
        return inBackground(() -> load.flood(registrations, FloodTiming.STOCK, new CompletableFuture<>()));
    }

    private BrokerTable table(int broker, int topics) {
        return BrokerTable.realistic(broker, PREFIX, topics, ports.open());
    }

    private static FutureTask<FloodResult> inBackground(Callable<FloodResult> flood) {
        FutureTask<FloodResult> task = new FutureTask<>(flood);
        new Thread(task, "flood").start();
        return task;
    }

    private long routedOfTheFlood() throws IOException {
        return Pattern.compile("readQueueNums")
                .matcher(route(cluster.nodes().get(0), BrokerTable.topic(PREFIX, 0)))
                .results()
                .count();
    }

    private static String route(RaftnsNode node, String topic) throws IOException {
        return RawClient.route(node.address(), topic, WAIT_LIMIT).body();
    }

    private static boolean writes(RaftnsNode node) throws IOException {
        Map<String, String> item = Map.of("namespace", "test", "key", "key", "value", "value");
        return RawClient.ask(node.address(), RequestCode.PUT_KV, item, WAIT_LIMIT)
                        .code()
                == ResponseCode.SUCCESS;
    }

    private static Duration since(long nanos) {
        return Duration.ofMillis((System.nanoTime() - nanos) / 1_000_000);
    }
}
