package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.FloodResult;
import io.github.raftns.bench.load.FloodTiming;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.LoadResult;
import io.github.raftns.bench.load.RequestSource;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Measures brokers that all come at once, each to every server, as after an outage. Meanwhile clients look up the topics
 * of a few other brokers. Each round has new servers, and one side runs at a time, because the heaps are large.
 *
 * @param heap of each server, as the JVM's flags want it
 * @param restart whether a server is killed and started again afterwards
 */
public record Flood(String name, Topics topics, String heap, boolean restart) implements Scenario {
    private static final int RESIDENT_BROKERS = 4;
    private static final int RESIDENT_TOPICS = 1_000;
    private static final String RESIDENT_PREFIX = "resident";
    private static final int LOOKUP_CONNECTIONS = 5;
    private static final double LOOKUPS_PER_SECOND = 1_000;
    private static final double MEBIBYTE = 1 << 20;

    /** Stands once for each broker in a route. */
    private static final Pattern QUEUES = Pattern.compile("readQueueNums");

    @Override
    public String title() {
        return "flood, " + topics;
    }

    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        List<Figures> stock = new ArrayList<>();
        List<Figures> ours = new ArrayList<>();
        try (BrokerPorts ports = new BrokerPorts()) {
            List<Frames> registrations = IntStream.range(0, topics.brokers())
                    .mapToObj(broker -> Frames.of(topics.table(broker, ports).registration()))
                    .toList();
            List<BrokerTable> residents = IntStream.range(topics.brokers(), topics.brokers() + RESIDENT_BROKERS)
                    .mapToObj(broker -> BrokerTable.realistic(broker, RESIDENT_PREFIX, RESIDENT_TOPICS, ports.open()))
                    .toList();
            for (int round = 1; round <= setup.pace().rounds(); round++) {
                if (setup.withStock()) {
                    try (Server server = setup.launcher().stock(name, heap)) {
                        stock.add(setup.show(Setup.STOCK, round, round(server, registrations, residents, setup)));
                    }
                }
                try (Server server = setup.launcher().raftns(name, heap)) {
                    ours.add(setup.show(Setup.OURS, round, round(server, registrations, residents, setup)));
                }
            }
        }
        return new Rounds(stock, ours);
    }

    private Figures round(Server server, List<Frames> registrations, List<BrokerTable> residents, Setup setup)
            throws InterruptedException {
        List<HostPort> addresses = server.addresses();
        List<RequestSource> registering = sources(registrations, addresses.size());
        List<OutgoingRequest> lookups = IntStream.range(0, RESIDENT_TOPICS)
                .mapToObj(number -> BrokerTable.lookup(BrokerTable.topic(RESIDENT_PREFIX, number)))
                .toList();
        List<RequestSource> asking = Frames.of(HeaderForm.JSON, lookups).sources(LOOKUP_CONNECTIONS * addresses.size());
        try (Resources resources = new Resources()) {
            resources.add(LiveBrokers.register(addresses, residents), LiveBrokers::close);
            Load clients = resources.add(Load.connect(addresses, LOOKUP_CONNECTIONS), Load::close);
            Load brokers = resources.add(Load.connect(addresses, topics.brokers()), Load::close);
            ExecutorService thread = resources.add(Executors.newSingleThreadExecutor(), ExecutorService::shutdownNow);
            Optional<Server.Counters> counted = server.counters();
            clients.open(asking, LOOKUPS_PER_SECOND, setup.pace().each()).requireSuccess("lookups before the flood");

            CompletableFuture<Void> over = new CompletableFuture<>();
            CpuMeter.Measurement measurement = CpuMeter.of(server).start();
            CompletableFuture<CpuMeter.Usage> cpu = over.thenApply(done -> measurement.finish());
            CompletableFuture<LoadResult> asked =
                    Blocking.on(thread, () -> clients.openUntil(over, asking, LOOKUPS_PER_SECOND));
            FloodResult flood = brokers.flood(registering, FloodTiming.STOCK, over);

            Figures figures = cpu.join()
                    .shares()
                    .with(Figure.FLOOD_TIME, new Value(seconds(flood.elapsed()), !flood.finished()))
                    .with(Figure.FLOOD_CPU, new Value(seconds(cpu.join().time()), !flood.finished()))
                    .with(Figure.TIMEOUTS, (double) flood.timeouts());
            figures = withLookups(figures, flood.refusals(), asked, setup);
            if (counted.isPresent()) {
                Server.Counters now = server.counters().orElseThrow();
                figures = figures.with(Figure.ELECTIONS, (double)
                                (now.term() - counted.get().term()))
                        .with(Figure.FENCES, (double)
                                (now.fences() - counted.get().fences()));
            }
            return flood.finished() ? withAftermath(figures, server, registrations) : figures;
        }
    }

    /** Adds the latency, and the refusals of brokers and clients together. A client's lost connection is one of those. */
    private static Figures withLookups(
            Figures figures, long refusals, CompletableFuture<LoadResult> asked, Setup setup) {
        try {
            LoadResult lookups = asked.join();
            return figures.with(Figure.REFUSALS, (double) (refusals + lookups.failures()))
                    .with(
                            Figure.LOOKUP_P99,
                            new Value(lookups.micros().getValueAtPercentile(99) / 1e3, lookups.failures() > 0))
                    .with(Figure.SENT_LATE_P99, lookups.late().getValueAtPercentile(99) / 1e3);
        } catch (CompletionException lost) {
            setup.progress().println("  the lookups ended early: " + lost.getCause());
            return figures.with(Figure.REFUSALS, (double) (refusals + 1));
        }
    }

    /** Adds the heap and the restart. A server that forgets its routes gets a flood of its own after its start. */
    private Figures withAftermath(Figures figures, Server server, List<Frames> registrations)
            throws InterruptedException {
        for (HostPort address : server.addresses()) {
            requireAllBrokers(address);
        }
        Figures withHeap = figures.with(Figure.LIVE_HEAP, server.liveHeapBytes() / MEBIBYTE);
        if (!restart) {
            return withHeap;
        }
        Duration start = server.restart(lastTopic(topics.brokers() - 1));
        if (server.keepsRoutes()) {
            return withHeap.with(Figure.RESTART, seconds(start));
        }
        HostPort restarted = server.addresses().get(server.addresses().size() - 1);
        try (Load brokers = Load.connect(List.of(restarted), topics.brokers())) {
            FloodResult flood = brokers.flood(sources(registrations, 1), FloodTiming.STOCK, new CompletableFuture<>());
            requireAllBrokers(restarted);
            return withHeap.with(Figure.RESTART, seconds(start.plus(flood.elapsed())));
        }
    }

    private static List<RequestSource> sources(List<Frames> registrations, int servers) {
        return registrations.stream()
                .flatMap(broker -> broker.sources(servers).stream())
                .toList();
    }

    /** Checks that a server shows what it has accepted, by the last topic of each broker. */
    private void requireAllBrokers(HostPort address) {
        long shown = IntStream.range(0, topics.brokers())
                .mapToObj(this::lastTopic)
                .distinct()
                .mapToLong(topic ->
                        QUEUES.matcher(Server.route(address, topic)).results().count())
                .sum();
        if (shown != topics.brokers()) {
            throw new IllegalStateException(address + " accepted " + topics.brokers() + " brokers, but shows " + shown);
        }
    }

    private String lastTopic(int broker) {
        return topics.topic(broker, topics.each() - 1);
    }

    private static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }
}
