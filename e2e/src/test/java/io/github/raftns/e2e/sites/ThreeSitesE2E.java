package io.github.raftns.e2e.sites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Figures;
import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.LinkQuality;
import io.github.raftns.lab.network.PacketFilter;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.PlannedClient;
import io.github.raftns.lab.rocketmq.PlannedClient.Interval;
import io.github.raftns.lab.rocketmq.PlannedClient.Role;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs applications on three sites while each site in turn, and then the link between two, is lost. Each site has a
 * stock NameServer, a node, and a broker that registers with all six. For each kind of server it also has a producer
 * and a consumer with default timers, whose topic is on all three brokers. A lost site goes on running, so its own
 * applications count too.
 */
@Tag(Group.APPLICATIONS)
@Timeout(1_200)
final class ThreeSitesE2E {
    private static final LinkQuality LINK =
            LinkQuality.ofRoundTrip(Duration.ofMillis(60)).withLoss(0.001).withMegabitsPerSecond(10);
    private static final List<String> CLIENT_OF_SITE = List.of("4.7.1", "4.9.7", "5.5.1");
    private static final int SITES = 3;
    private static final String STOCK = "stock";
    private static final String RAFTNS = "raftns";
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(3);
    private static final Duration POLL_PERIOD = Duration.ofSeconds(30);
    /** A fence, and then a poll of every client. */
    private static final Duration FAULT_LENGTH = Duration.ofSeconds(50);

    /** Chance decides which of the overlapping sends meet a connection that is timing out: up to 3 s of them. */
    private static final int SENDS_BY_CHANCE = 30;
    /** A pull that was lost with its connection is repeated only after this timeout, on one side or the other. */
    private static final Duration DELAY_BY_CHANCE = Duration.ofSeconds(30);

    /** Lasts from the start of a fault until all applications use all brokers again. */
    private record Period(String fault, long fromMillis, long untilMillis) {}

    private record Losses(int failed, int slow, Duration longestDelay) {}

    private final Map<String, NameServers> sides = new LinkedHashMap<>();
    private final List<StockApplication> jvms = new ArrayList<>();
    private List<LabNetwork.Host> sites;

    @Test
    void applicationsLoseNoMoreThanUnderStock() throws Exception {
        try (Lab lab = Lab.open("three-sites", Duration.ofMinutes(20));
                LabNetwork network = RootAccess.require("network namespaces", () -> LabNetwork.open(lab))) {
            sites = network.sites(SITES, LINK);
            startServersAndBrokers(lab);
            startApplications(lab);
            awaitAllBrokersInUse();

            List<Period> periods = new ArrayList<>();
            for (int site = 0; site < SITES; site++) {
                List<LabNetwork.Host> others = new ArrayList<>(sites);
                periods.add(cut("site " + (site + 1) + " is lost", others.remove(site), others));
            }
            int leader = sides.get(RAFTNS).leaderFirst().nodes().get(0).id() - 1;
            periods.add(
                    cut("a link of the leader is lost", sites.get(leader), List.of(sites.get((leader + 1) % SITES))));

            compare(periods);
        }
    }

    private void startServersAndBrokers(Lab lab) throws InterruptedException {
        List<NodePlace> places = sites.stream().map(NodePlace::on).toList();
        sides.put(
                STOCK,
                NameServerSpec.stock(OtherRelease.V5_5_1).at(places).start(lab).awaitReady());
        sides.put(RAFTNS, NameServerSpec.raftns().at(places).start(lab).awaitReady());
        List<HostPort> servers = NameServers.addressesOf(sides.values());
        List<String> topics = IntStream.range(0, SITES)
                .boxed()
                .flatMap(site -> sides.keySet().stream().map(side -> topic(side, site)))
                .toList();
        List<StockBroker> brokers = new ArrayList<>();
        for (LabNetwork.Host site : sites) {
            BrokerSpec spec =
                    BrokerSpec.master(OtherRelease.V5_5_1, "broker-" + brokers.size(), ControlledGroup.joined(servers));
            brokers.add(StockBroker.startWithTopics(lab, spec, topics, site.address(), site.wrapper()));
        }
        for (StockBroker broker : brokers) {
            broker.awaitRegistered(servers);
        }
    }

    private void startApplications(Lab lab) throws IOException, InterruptedException {
        for (int site = 0; site < SITES; site++) {
            Path plan = lab.directory("plans").resolve(site + ".log");
            // After a cut, a broker may list a consumer twice or not at all, under either server. These flags hide
            // that.
            ApplicationSpec spec = ApplicationSpec.of(CLIENT_OF_SITE.get(site), "")
                    .withFlags("-Dlab.postSubscription=true", "-Dlab.distinctMembers=true")
                    .following(plan);
            jvms.add(StockApplication.start(lab, spec, sites.get(site).wrapper()));
            List<PlannedClient> clients = new ArrayList<>();
            for (String side : sides.keySet()) {
                clients.add(client(Role.PUSH_CONSUMER, side, site));
                clients.add(client(Role.FREE_PRODUCER, side, site));
            }
            PlannedClient.write(plan, clients);
        }
    }

    /** It begins at the server of its own site. A producer sends ten times a second. */
    private PlannedClient client(Role role, String side, int site) {
        List<HostPort> servers = new ArrayList<>(sides.get(side).addresses());
        Collections.rotate(servers, -site);
        String topic = topic(side, site);
        return new PlannedClient(
                System.currentTimeMillis(),
                role,
                topic,
                topic + "-" + role,
                servers,
                topic,
                new Interval(0, Long.MAX_VALUE),
                Long.MAX_VALUE);
    }

    private static String topic(String side, int site) {
        return side + "-" + site;
    }

    private Period cut(String fault, LabNetwork.Host site, List<LabNetwork.Host> others) throws InterruptedException {
        long fromMillis = System.currentTimeMillis();
        PacketFilter filter = PacketFilter.dropBetween(List.of(site), others);
        DueTime.await(System.nanoTime() + FAULT_LENGTH.toNanos());
        filter.remove();
        awaitCompleteRoutes();
        awaitAllBrokersInUse();
        long untilMillis = System.currentTimeMillis();
        await("every acknowledged message")
                .atMost(WAIT_LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(
                                allTraffic().flatMap(each -> each.begunBetween(0, untilMillis).lost().stream()))
                        .isEmpty());
        return new Period(fault, fromMillis, untilMillis);
    }

    /**
     * A stock server drops a broker when the close of its old connection arrives, which can be well after the cut. Its
     * clients would then not use that broker in the next fault.
     */
    private void awaitCompleteRoutes() {
        await("all brokers at all servers")
                .during(POLL_PERIOD)
                .atMost(WAIT_LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    for (HostPort server : NameServers.addressesOf(sides.values())) {
                        String route = RawClient.route(server, topic(STOCK, 0), WAIT_LIMIT)
                                .body();
                        assertThat(route).contains("broker-0", "broker-1", "broker-2");
                    }
                });
    }

    /** Waits until every consumer has read from every broker a message that is sent from now on. */
    private void awaitAllBrokersInUse() {
        long now = System.currentTimeMillis();
        await("traffic through all brokers")
                .atMost(WAIT_LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() ->
                        allTraffic().allMatch(each -> brokersRead(each.begunBetween(now, Long.MAX_VALUE)) == SITES));
    }

    private static long brokersRead(Traffic traffic) {
        Map<String, Receipt> reads = traffic.firstReads();
        return traffic.acknowledged().stream()
                .filter(send -> reads.containsKey(send.id()))
                .map(Send::broker)
                .distinct()
                .count();
    }

    private Stream<Traffic> allTraffic() {
        return IntStream.range(0, SITES)
                .boxed()
                .flatMap(site -> sides.keySet().stream().map(side -> traffic(side, site)));
    }

    private Traffic traffic(String side, int site) {
        return Traffic.ofTopic(jvms.get(site), topic(side, site));
    }

    private void compare(List<Period> periods) {
        Figures figures = new Figures("three-sites");
        SoftAssertions softly = new SoftAssertions();
        for (Period period : periods) {
            for (int site = 0; site < SITES; site++) {
                Losses stock = losses(STOCK, site, period);
                Losses raftns = losses(RAFTNS, site, period);
                figures.round(period.fault(), site + 1, STOCK + ": " + stock + "; " + RAFTNS + ": " + raftns);
                String where = " at site " + (site + 1) + " when " + period.fault();
                softly.assertThat(raftns.failed())
                        .as("failed sends" + where)
                        .isLessThanOrEqualTo(stock.failed() + SENDS_BY_CHANCE);
                softly.assertThat(raftns.slow())
                        .as("slow sends" + where)
                        .isLessThanOrEqualTo(stock.slow() + SENDS_BY_CHANCE);
                softly.assertThat(raftns.longestDelay())
                        .as("the longest delay" + where)
                        .isLessThanOrEqualTo(stock.longestDelay().plus(DELAY_BY_CHANCE));
            }
        }
        softly.assertAll();
    }

    private Losses losses(String side, int site, Period period) {
        Traffic traffic = traffic(side, site).begunBetween(period.fromMillis(), period.untilMillis());
        return new Losses(
                traffic.failed().size(),
                traffic.slow().size(),
                Duration.ofMillis(traffic.longestDelayMillis(System.currentTimeMillis())));
    }
}
