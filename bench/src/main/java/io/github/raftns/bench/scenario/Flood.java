package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.cluster.Spent;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.LoadResult;
import io.github.raftns.bench.load.RequestSource;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Brokers that all come at once, each to every node, as after an outage; and what lookups notice of it. A registration
 * counts once every node has accepted it, which it does when it shows the broker. Afterwards every node is checked for
 * what it was told.
 *
 * @param topics of each broker, which no other has
 * @param atOnce of them in one registration
 * @param lease of each broker; none is renewed once all are registered
 */
public record Flood(int brokers, int topics, int atOnce, Duration lease, List<Bound> bounds) implements Scenario {
    private static final int FIRST_BROKER = 1_000;
    private static final int LOOKUP_CONNECTIONS = 16;
    private static final double LOOKUPS_PER_SECOND = 1_000;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MICROS_PER_MILLI = 1e3;
    private static final double MEBIBYTE = 1 << 20;

    /** Each broker registers all its topics with one request. */
    Flood(int brokers, int topics, Duration lease, List<Bound> bounds) {
        this(brokers, topics, topics, lease, bounds);
    }

    @Override
    public String name() {
        return "%d broker%s x %,d topics at once".formatted(brokers, brokers == 1 ? "" : "s", topics)
                + (atOnce < topics ? ", in parts of " + atOnce : "");
    }

    @Override
    public Trial on(Server server) throws InterruptedException {
        List<List<Frames>> registrations = IntStream.range(0, brokers)
                .mapToObj(
                        i -> BrokerTable.of(FIRST_BROKER + i, prefix(i), topics).withLease(lease))
                .map(broker -> broker.parts(atOnce).stream()
                        .map(part -> Frames.of(HeaderForm.JSON, List.of(part)))
                        .toList())
                .toList();
        return new FloodTrial(
                server,
                registrations,
                new EveryNode(server.addresses(), brokers),
                Load.connect(server.address(), LOOKUP_CONNECTIONS));
    }

    /** Of all brokers together. */
    public long allTopics() {
        return (long) brokers * topics;
    }

    /** The last one of the last broker. */
    String lastTopic() {
        return lastTopic(brokers - 1);
    }

    private String lastTopic(int broker) {
        return BrokerTable.topic(prefix(broker), topics - 1);
    }

    private String prefix(int broker) {
        return "flood-%d-%d".formatted(topics, broker);
    }

    private final class FloodTrial implements Trial {
        private final Server server;
        /** Of each broker, one after another. */
        private final List<List<Frames>> registrations;

        private final EveryNode connections;
        private final Load lookups;
        private final LongAdder refusals = new LongAdder();
        private final List<RequestSource> asked =
                Frames.of(HeaderForm.JSON, BrokerFleet.lookups(4)).sources(LOOKUP_CONNECTIONS);

        FloodTrial(Server server, List<List<Frames>> registrations, EveryNode connections, Load lookups) {
            this.server = server;
            this.registrations = registrations;
            this.connections = connections;
            this.lookups = lookups;
        }

        @Override
        public void warmUp(Pace pace) throws InterruptedException {
            lookups.open(asked, LOOKUPS_PER_SECOND, pace.warmUp());
        }

        @Override
        public Figures measure(Pace pace) throws InterruptedException {
            OptionalLong topicsBefore = server.topics();
            long removalsBefore = server.removals();
            Spent before = server.spent();
            long begun = System.nanoTime();
            CompletableFuture<Void> registered = connections.say(this::register);
            CompletableFuture<Double> seconds =
                    registered.thenApply(all -> (System.nanoTime() - begun) / NANOS_PER_SECOND);
            LoadResult meanwhile = lookups.openUntil(registered, asked, LOOKUPS_PER_SECOND);
            double took = seconds.join();
            if (meanwhile.failures() > 0) {
                throw new IllegalStateException(meanwhile.failures() + " lookups failed meanwhile at " + server.name());
            }
            Spent spent = server.spent().since(before);

            Map<Figure, Double> values = new EnumMap<>(Figure.class);
            values.put(Figure.UNTIL_REGISTERED, took);
            values.put(Figure.CPU_OF_ALL, spent.cpuNanos() / NANOS_PER_SECOND);
            values.put(Figure.REMOVALS, (double) server.removals() - removalsBefore);
            values.put(Figure.REFUSALS, (double) refusals.sumThenReset());
            values.put(Figure.LOOKUP_P50, millis(meanwhile.micros(), 50));
            values.put(Figure.LOOKUP_P99, millis(meanwhile.micros(), 99));
            values.put(Figure.LOOKUP_P999, millis(meanwhile.micros(), 99.9));
            values.put(Figure.LOOKUP_LATE, millis(meanwhile.late(), 99));
            values.put(Figure.LIVE_HEAP, server.liveHeapBytes() / MEBIBYTE);
            check(topicsBefore);
            return new Figures(values);
        }

        /** All nodes have the same state, it has grown by just these topics, and each node has a route to each broker. */
        private void check(OptionalLong topicsBefore) throws InterruptedException {
            server.verify();
            if (topicsBefore.isPresent()) {
                long added = server.topics().orElseThrow() - topicsBefore.getAsLong();
                if (added != allTopics()) {
                    throw new IllegalStateException(
                            server.name() + " has " + added + " topics more, expected " + allTopics());
                }
            }
            Frames lastOfEach = Frames.of(
                    HeaderForm.JSON,
                    IntStream.range(0, brokers)
                            .mapToObj(i -> BrokerTable.lookup(lastTopic(i)))
                            .toList());
            for (HostPort address : server.addresses()) {
                try (Load node = Load.connect(address, 1)) {
                    long missing = node.closed(lastOfEach.sources(1), brokers, Duration.ZERO)
                            .failures();
                    if (missing > 0) {
                        throw new IllegalStateException(address + " lacks the last topic of " + missing + " brokers");
                    }
                }
            }
        }

        private static double millis(Histogram micros, double percentile) {
            return micros.getValueAtPercentile(percentile) / MICROS_PER_MILLI;
        }

        private void register(Load node) throws InterruptedException {
            for (int i = 0; i < registrations.get(0).size(); i++) {
                int part = i;
                LoadResult tries = node.untilAccepted(
                        registrations.stream()
                                .map(parts -> parts.get(part).sources(1).get(0))
                                .toList(),
                        Load.BROKER_PERIOD);
                refusals.add(tries.failures());
            }
        }

        @Override
        public void close() {
            lookups.close();
            connections.close();
        }
    }
}
