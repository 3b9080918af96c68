package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.ChangingBroker;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.LoadResult;
import io.github.raftns.bench.load.RequestSource;
import io.github.raftns.bench.load.Sender;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.HostPort;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Measures the CPU time of lookups. They go to one server, and the time of all servers counts. */
public final class Lookups extends RequestScenario {
    private static final int CONNECTIONS = 16;
    private static final int PIPELINED = 32;

    private final String name;
    private final Topics topics;
    private final boolean changing;
    private final Sender sender;
    private final int inFlight;

    /** @param changing whether the first broker changes one topic each second meanwhile */
    public Lookups(String name, Topics topics, boolean changing) {
        this(name, topics, changing, Sender.PLAIN);
    }

    /** @param sender of the lookups */
    public Lookups(String name, Topics topics, boolean changing, Sender sender) {
        this(name, topics, changing, sender, PIPELINED);
    }

    private Lookups(String name, Topics topics, boolean changing, Sender sender, int inFlight) {
        this.inFlight = inFlight;
        this.sender = sender;
        this.name = name;
        this.topics = topics;
        this.changing = changing;
    }

    /** Returns lookups that wait for each reply before the next request on their connection, as real clients do. */
    public static Lookups oneAtATime(String name, Topics topics) {
        return new Lookups(name, topics, false, Sender.PLAIN, 1);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String title() {
        return (inFlight == 1 ? "lookup, " : "pipelined lookup, ")
                + topics
                + (changing ? ", a change each second" : "");
    }

    @Override
    Trial prepare(Server server, CpuMeter meter, Resources resources) throws InterruptedException {
        BrokerPorts ports = resources.add(new BrokerPorts(), BrokerPorts::close);
        List<BrokerTable> tables = topics.tables(ports);
        List<BrokerTable> steady = tables.subList(changing ? 1 : 0, tables.size());
        LiveBrokers brokers = resources.add(LiveBrokers.register(server.addresses(), steady), LiveBrokers::close);
        CompletableFuture<LoadResult> changes =
                changing ? keepChanging(tables.get(0), server, resources) : new CompletableFuture<>();
        Trial lookups = connect(server.addresses().get(0), meter, resources);
        return time -> {
            Figures figures = lookups.measure(time);
            brokers.requireAlive();
            if (changes.isDone()) {
                throw new IllegalStateException("the changes have ended too early: " + changes.join());
            }
            return figures;
        };
    }

    /** Connects to a port of a server whose brokers are registered. */
    Trial connect(HostPort port, CpuMeter meter, Resources resources) throws InterruptedException {
        Load load = resources.add(Load.connect(List.of(port), CONNECTIONS, sender.tls()), Load::close);
        List<OutgoingRequest> lookups =
                topics.lookups().stream().map(sender.signer()::sign).toList();
        List<RequestSource> sources = Frames.of(HeaderForm.JSON, lookups).sources(CONNECTIONS);
        return time -> {
            CpuMeter.Measurement cpu = meter.start();
            LoadResult result = load.closed(sources, inFlight, time).requireSuccess("lookups");
            return cpu.finish().perRequest(result.answers()).with(Figure.LOOKUP_RATE, result.perSecond());
        };
    }

    /** Registers the broker, which then tells each server of a change once a second until the resources are closed. */
    private static CompletableFuture<LoadResult> keepChanging(BrokerTable table, Server server, Resources resources)
            throws InterruptedException {
        Load load = resources.add(Load.connect(server.addresses(), 1), Load::close);
        List<RequestSource> sources = server.addresses().stream()
                .<RequestSource>map(address -> new ChangingBroker(table))
                .toList();
        load.untilAccepted(sources, LiveBrokers.AFTER_REFUSAL);
        ExecutorService thread = resources.add(Executors.newSingleThreadExecutor(), ExecutorService::shutdownNow);
        CompletableFuture<Void> end = new CompletableFuture<>();
        return resources.add(Blocking.on(thread, () -> load.openUntil(end, sources, sources.size())), changes -> {
            end.complete(null);
            changes.join().requireSuccess("changes beside the lookups");
        });
    }
}
