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
import io.github.raftns.lab.process.DueTime;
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
 */
public record Flood(String name, Topics topics, String heap, Then then) implements Scenario {
    /** Says what else is measured on the servers of each round. */
    public enum Then {
        NOTHING,
        /** One server is killed and started again. */
        RESTART,
        /** All brokers unregister at once, and then return at once on new connections with a newer data version. */
        SECOND_FLOOD
    }

    /** Holds a request of each broker in each list. The last two are empty unless there is a second flood. */
    private record Requests(List<Frames> registrations, List<Frames> unregistrations, List<Frames> returns) {}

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
            Requests requests = requests(ports);
            List<BrokerTable> residents = IntStream.range(topics.brokers(), topics.brokers() + RESIDENT_BROKERS)
                    .mapToObj(broker -> BrokerTable.realistic(broker, RESIDENT_PREFIX, RESIDENT_TOPICS, ports.open()))
                    .toList();
            for (int round = 1; round <= setup.pace().rounds(); round++) {
                if (setup.withStock()) {
                    try (Server server = setup.launcher().stock(name, heap)) {
                        stock.add(setup.show(Setup.STOCK, round, round(server, requests, residents, setup)));
                    }
                }
                try (Server server = setup.launcher().raftns(name, heap)) {
                    ours.add(setup.show(Setup.OURS, round, round(server, requests, residents, setup)));
                }
            }
        }
        return new Rounds(stock, ours);
    }

    /** Keeps no table after it is encoded, because those of a large flood do not fit the heap together. */
    private Requests requests(BrokerPorts ports) {
        Requests requests = new Requests(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (int broker = 0; broker < topics.brokers(); broker++) {
            BrokerTable table = topics.table(broker, ports);
            requests.registrations().add(Frames.of(table.registration()));
            if (then == Then.SECOND_FLOOD) {
                requests.unregistrations().add(Frames.of(table.unregistration()));
                requests.returns().add(Frames.of(table.changed().registration()));
            }
        }
        return requests;
    }

    private Figures round(Server server, Requests requests, List<BrokerTable> residents, Setup setup)
            throws InterruptedException {
        List<HostPort> addresses = server.addresses();
        List<RequestSource> registering = sources(requests.registrations(), addresses.size());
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
            if (!flood.finished()) {
                return figures;
            }
            addresses.forEach(this::requireAllBrokers);
            if (then == Then.SECOND_FLOOD) {
                // The pauses keep the compilations that one step has caused out of the CPU time of the next.
                DueTime.after(setup.pace().each());
                figures = withShutdown(figures, server, brokers, requests.unregistrations());
                brokers.close();
                Load returned = resources.add(Load.connect(addresses, topics.brokers()), Load::close);
                DueTime.after(setup.pace().each());
                figures = withSecondFlood(figures, server, returned, requests.returns());
            }
            return withAftermath(figures, server, requests.registrations());
        }
    }

    /** Stock acknowledges an unregistration before it removes the broker, so the time runs until the routes are gone. */
    private Figures withShutdown(Figures figures, Server server, Load brokers, List<Frames> unregistrations)
            throws InterruptedException {
        List<RequestSource> sources =
                sources(unregistrations, server.addresses().size());
        CpuMeter.Measurement cpu = CpuMeter.of(server).start();
        long begun = System.nanoTime();
        long refusals =
                brokers.untilAccepted(sources, LiveBrokers.AFTER_REFUSAL).failures();
        for (HostPort address : server.addresses()) {
            Server.awaitNoRoute(address, lastTopic(topics.brokers() - 1));
        }
        return figures.with(Figure.SHUTDOWN_TIME, (System.nanoTime() - begun) / 1e9)
                .with(Figure.SHUTDOWN_CPU, seconds(cpu.finish().time()))
                .with(Figure.SHUTDOWN_REFUSALS, (double) refusals);
    }

    private Figures withSecondFlood(Figures figures, Server server, Load brokers, List<Frames> registrations)
            throws InterruptedException {
        List<RequestSource> sources = sources(registrations, server.addresses().size());
        CpuMeter.Measurement measurement = CpuMeter.of(server).start();
        FloodResult flood = brokers.flood(sources, FloodTiming.STOCK, new CompletableFuture<>());
        Duration cpu = measurement.finish().time();
        if (flood.finished()) {
            server.addresses().forEach(this::requireAllBrokers);
        }
        return figures.with(Figure.SECOND_FLOOD_TIME, new Value(seconds(flood.elapsed()), !flood.finished()))
                .with(Figure.SECOND_FLOOD_CPU, new Value(seconds(cpu), !flood.finished()));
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
        Figures withHeap = figures.with(Figure.LIVE_HEAP, server.liveHeapBytes() / MEBIBYTE);
        if (then != Then.RESTART) {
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
