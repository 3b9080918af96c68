package io.github.raftns.bench.outage;

import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Resources;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Value;
import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Applies a {@link TableEvent} to the servers of all sides, and counts what their applications lose. */
final class TableDeployment {
    /** This covers a poll and a rebalance, or a registration and a poll. */
    private static final Duration WINDOW = Duration.ofSeconds(60);

    /** A message that is not read within this time is not merely on its way. */
    private static final Duration READ_TIME = Duration.ofSeconds(5);

    /** The end of a split takes a registration, a poll and a rebalance to reach a consumer. */
    private static final Duration CATCH_UP_MAX = Duration.ofMinutes(2);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final TableEvent event;
    private final Duration window;
    private final List<NameServers> clusters;
    private final TableBrokers brokers;
    private final List<TableApplications> sides = new ArrayList<>();
    private final Map<Side, Figures> figures = new EnumMap<>(Side.class);

    TableDeployment(Map<Side, NameServers> servers, TableEvent event, Setup setup, Resources resources)
            throws IOException, InterruptedException {
        this.event = event;
        window = Collections.min(List.of(WINDOW, setup.pace().outage()));
        clusters = servers.values().stream().distinct().toList();
        brokers = resources.add(
                new TableBrokers(clusters, setup.launcher().stockVersion(), event, servers.keySet()),
                TableBrokers::close);
        for (Map.Entry<Side, NameServers> side : servers.entrySet()) {
            sides.add(TableApplications.start(side.getKey(), side.getValue(), event));
        }
    }

    Map<Side, Figures> measure() throws IOException, InterruptedException {
        awaitSteadyGroups();
        switch (event) {
            case SPLIT -> split();
            case ONE_RESTARTS, ALL_RESTART -> restart();
            case CHANGES_WHILE_DOWN, CHANGES_WHILE_HUNG -> changeWithoutFirstServer();
        }
        return figures;
    }

    /** A group repeats and delays messages while its members join, which must not count. */
    private void awaitSteadyGroups() throws InterruptedException {
        for (TableApplications side : sides) {
            side.process().awaitReady();
        }
        await("every group to read each message once")
                .atMost(TIMEOUT)
                .pollDelay(READ_TIME)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    long until = System.currentTimeMillis() - 1_000;
                    return sides.stream().allMatch(side -> wasSteady(side, until - READ_TIME.toMillis(), until));
                });
    }

    private static boolean wasSteady(TableApplications side, long from, long until) {
        Traffic read = side.toBeReadBetween(from, until);
        return !read.acknowledged().isEmpty()
                && read.lost().isEmpty()
                && read.repeated().isEmpty()
                && side.between(from, until).failed().isEmpty();
    }

    private void split() throws IOException {
        brokers.awaitStartOfPeriod();
        long from = System.currentTimeMillis();
        long until = from + window.toMillis();
        brokers.split();
        DueTime.after(window.plus(READ_TIME));
        sides.forEach(side -> figures.put(
                side.side(),
                Figures.NONE.with(
                        Figure.UNCONSUMED,
                        side.toBeReadBetween(from, until).lost().size())));
        brokers.heal();
        await().forever()
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> System.currentTimeMillis() > until + CATCH_UP_MAX.toMillis()
                        || sides.stream()
                                .allMatch(side ->
                                        side.toBeReadBetween(from, until).lost().isEmpty()));
        DueTime.after(READ_TIME);
        sides.forEach(side -> figures.put(side.side(), withReads(figures.get(side.side()), side, from, until)));
    }

    /** The clusters restart in turn, so that neither takes the other's CPU time. */
    private void restart() throws IOException, InterruptedException {
        Map<NameServers, Long> begun = new HashMap<>();
        for (NameServers cluster : clusters) {
            List<RestartableProcess> restarted = IntStream.range(
                            0,
                            event == TableEvent.ALL_RESTART
                                    ? cluster.addresses().size()
                                    : 1)
                    .mapToObj(cluster.processes()::get)
                    .toList();
            brokers.awaitStartOfPeriod();
            begun.put(cluster, System.currentTimeMillis());
            for (RestartableProcess process : restarted) {
                process.kill();
            }
            restarted.forEach(RestartableProcess::restart);
            DueTime.after(window.minus(READ_TIME));
        }
        DueTime.after(READ_TIME.multipliedBy(2));
        for (TableApplications side : sides) {
            long from = begun.get(side.servers());
            long until = from + window.toMillis();
            figures.put(
                    side.side(),
                    withReads(Figures.NONE, side, from, until)
                            .with(
                                    Figure.NO_ROUTE,
                                    side.between(from, until)
                                            .select(send -> send.failure().contains("No route info of this topic"))
                                            .size())
                            .with(Figure.AUTO_CREATED, (double) brokers.autoCreatedTopics(side.side())));
        }
    }

    /** An unread message cuts the longest delay short. */
    private static Figures withReads(Figures others, TableApplications side, long from, long until) {
        Traffic read = side.toBeReadBetween(from, until);
        return others.with(Figure.MESSAGES, read.acknowledged().size())
                .with(Figure.FAILED_SENDS, side.between(from, until).failed().size())
                .with(Figure.REPEATED, read.repeated().size())
                .with(
                        Figure.CONSUMER_DELAY,
                        new Value(
                                read.longestDelayMillis(System.currentTimeMillis()) / 1e3,
                                !read.lost().isEmpty()));
    }

    private void changeWithoutFirstServer() throws InterruptedException {
        boolean hangs = event == TableEvent.CHANGES_WHILE_HUNG;
        for (NameServers cluster : clusters) {
            if (hangs) {
                cluster.processes().get(0).pause();
            } else {
                cluster.processes().get(0).kill();
            }
        }
        sides.forEach(this::drainAndDelete);
        awaitNoSendToDrainedBroker();
        if (!hangs) {
            brokers.awaitStartOfPeriod();
        }
        for (NameServers cluster : clusters) {
            if (hangs) {
                cluster.processes().get(0).resume();
            } else {
                cluster.processes().get(0).restart();
            }
        }
        long from = System.currentTimeMillis();
        DueTime.after(window.plus(READ_TIME));
        for (TableApplications side : sides) {
            Traffic traffic = side.between(from, from + window.toMillis());
            String deleted = TableApplications.topicToDelete(side.side());
            figures.put(
                    side.side(),
                    Figures.NONE
                            .with(Figure.SENDS_TO_DRAINED, toDrainedBroker(traffic))
                            // The client names the brokers that it has tried, and without a route it tries none.
                            .with(
                                    Figure.SENDS_TO_DELETED,
                                    traffic.select(send -> send.topic().equals(deleted)
                                                    && (!send.failed()
                                                            || send.failure().contains(BrokerPair.HEALTHY + ",")))
                                            .size()));
        }
    }

    /** A producer can lose a poll to the missing server, and the sends by its former route must not count. */
    private void awaitNoSendToDrainedBroker() {
        await("every producer to learn of the drain")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    long now = System.currentTimeMillis();
                    return sides.stream()
                            .allMatch(side -> toDrainedBroker(side.between(now - READ_TIME.toMillis(), now)) == 0);
                });
    }

    private static double toDrainedBroker(Traffic traffic) {
        return traffic.select(send -> send.broker().equals(BrokerPair.AFFECTED)).size();
    }

    /** Tells the two other servers, and repeats that while the nodes elect a leader. */
    private void drainAndDelete(TableApplications side) {
        String topic = TableApplications.topicToDelete(side.side());
        List<HostPort> others = side.servers().addresses().stream().skip(1).toList();
        brokers.deleteFromHealthy(topic);
        await("the drain and the deletion")
                .atMost(TIMEOUT)
                .ignoreException(IllegalStateException.class)
                .untilAsserted(() -> {
                    side.servers().changeDrain(BrokerPair.AFFECTED, true, others);
                    others.forEach(
                            server -> RawClient.require(server, RequestCode.DELETE_TOPIC, Map.of("topic", topic)));
                });
    }
}
