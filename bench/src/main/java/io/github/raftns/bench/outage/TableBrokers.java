package io.github.raftns.bench.outage;

import io.github.raftns.bench.scenario.Side;
import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.network.TcpRelay;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the two real brokers of a {@link TableOutage}. The affected one reaches each first server through a relay. */
final class TableBrokers implements AutoCloseable {
    /** A broker registers 10 s after its start, and then at this interval. */
    private static final Duration REGISTRATION_PERIOD = Duration.ofSeconds(30);

    private final Map<HostPort, TcpRelay> relays = new HashMap<>();
    private final BrokerPair pair;
    private final long healthyStartNanos;

    /** Starts them a third of their period apart, and waits until all servers know them. */
    TableBrokers(List<NameServers> clusters, StockRelease release, TableEvent event, Collection<Side> sides)
            throws IOException, InterruptedException {
        Lab lab = clusters.get(0).lab();
        List<HostPort> direct = NameServers.addressesOf(clusters);
        List<HostPort> relayed = new ArrayList<>(direct);
        if (event == TableEvent.SPLIT) {
            for (NameServers cluster : clusters) {
                HostPort first = cluster.addresses().get(0);
                relays.put(first, new TcpRelay(lab.freePort(), first));
                Collections.replaceAll(
                        relayed, first, HostPort.parse(relays.get(first).address()));
            }
        }
        long begun = System.nanoTime();
        StockBroker healthy = start(lab, EventBrokers.master(direct, release, BrokerPair.HEALTHY), event, sides);
        healthyStartNanos = System.nanoTime();
        DueTime.await(begun + REGISTRATION_PERIOD.dividedBy(3).toNanos());
        StockBroker affected = start(lab, EventBrokers.master(relayed, release, BrokerPair.AFFECTED), event, sides);
        pair = new BrokerPair(healthy, affected).awaitRegistered(direct);
    }

    /**
     * Brokers create unknown topics by default. That is off where it would bring a deleted topic back on both sides. The
     * first check of transactions would create a topic, and so end stock's wipe on all servers.
     */
    private static StockBroker start(Lab lab, BrokerSpec spec, TableEvent event, Collection<Side> sides)
            throws InterruptedException {
        StockBroker broker = StockBroker.startWithTopics(
                lab,
                spec.with("autoCreateTopicEnable", Boolean.toString(event.isRestart()))
                        .with("timerWheelEnable", "true") // without it, 5.5.0 fails to delete a topic
                        .withFirstTransactionCheckAfter(Duration.ofHours(1)),
                sides.stream()
                        .flatMap(side -> TableApplications.topicsOn(spec.name(), side))
                        .toList());
        broker.awaitReady();
        return broker;
    }

    /** Waits for the next moment that is 10 s before a registration of one broker, and 20 s before one of the other. */
    void awaitStartOfPeriod() {
        long period = REGISTRATION_PERIOD.toNanos();
        DueTime.await(healthyStartNanos + ((System.nanoTime() - healthyStartNanos) / period + 1) * period);
    }

    /** The connections end and new ones are refused, as by a firewall that rejects packets. */
    void split() throws IOException {
        for (TcpRelay relay : relays.values()) {
            relay.close();
        }
    }

    void heal() throws IOException {
        for (Map.Entry<HostPort, TcpRelay> relay : relays.entrySet()) {
            relay.setValue(
                    new TcpRelay(HostPort.parse(relay.getValue().address()).port(), relay.getKey()));
        }
    }

    void deleteFromHealthy(String topic) {
        pair.healthy().deleteTopic(topic);
    }

    /** Counts the topics of a side that began on one broker and are now on the other too. */
    long autoCreatedTopics(Side side) throws IOException {
        return TableApplications.onlyOn(BrokerPair.AFFECTED, side)
                        .filter(pair.healthy().topics()::contains)
                        .count()
                + TableApplications.onlyOn(BrokerPair.HEALTHY, side)
                        .filter(pair.affected().topics()::contains)
                        .count();
    }

    @Override
    public void close() {
        try {
            split();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
