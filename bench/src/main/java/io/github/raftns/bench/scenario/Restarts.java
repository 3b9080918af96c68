package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.LoadResult;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures how soon killed servers answer again, and how fast their first lookups are. Each side has the heap of its own
 * start script, and runs alone. Stock runs twice, with its optional TLS off and on, and the nodes' times stand beside
 * both. The nodes run twice too, with and without their class archive.
 */
public record Restarts(Topics topics) implements Scenario {
    private static final int CONNECTIONS = 16;
    private static final double LOOKUPS_PER_SECOND = 10_000;

    @Override
    public String name() {
        return "restart";
    }

    @Override
    public String title() {
        return "servers restart, " + topics;
    }

    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        Launcher launcher = setup.launcher();
        List<Figures> stock = List.of();
        if (setup.withStock()) {
            stock = withTls(
                    measure(Setup.STOCK, launcher.stock(name(), Launcher.STOCK_HEAP), true, setup),
                    measure("stock with TLS", launcher.stockWithTls(name(), Launcher.STOCK_HEAP), false, setup));
        }
        List<Figures> ours = measure(Setup.OURS, launcher.raftns(name(), Launcher.NODE_HEAP), true, setup);
        Server unrecorded = launcher.withoutArchive().raftns(name() + "-no-archive", Launcher.NODE_HEAP);
        List<Figures> slower = measure("raftns without a class archive", unrecorded, false, setup);
        return new Rounds(withoutArchive(stock, stock), withoutArchive(withTls(ours, ours), slower));
    }

    /** Adds the times of other rounds under the figures of the rows in which stock has TLS. */
    static List<Figures> withTls(List<Figures> rounds, List<Figures> others) {
        return join(rounds, others, Figure.ONE_ANSWERS_WITH_TLS, Figure.ALL_ANSWER_WITH_TLS);
    }

    /** Adds them under the figures of the rows in which the nodes have no class archive. */
    static List<Figures> withoutArchive(List<Figures> rounds, List<Figures> others) {
        return join(rounds, others, Figure.ONE_ANSWERS_WITHOUT_ARCHIVE, Figure.ALL_ANSWER_WITHOUT_ARCHIVE);
    }

    private static List<Figures> join(List<Figures> rounds, List<Figures> others, Figure one, Figure all) {
        List<Figures> joined = new ArrayList<>();
        for (int round = 0; round < rounds.size(); round++) {
            Map<Figure, Value> other = others.get(round).values();
            joined.add(
                    rounds.get(round).with(one, other.get(Figure.ONE_ANSWERS)).with(all, other.get(Figure.ALL_ANSWER)));
        }
        return joined;
    }

    /** Closes the servers. The restarts of one come first, while its peers are no longer busy with their own start. */
    private List<Figures> measure(String side, Server server, boolean withLookups, Setup setup)
            throws InterruptedException {
        try (Resources resources = new Resources()) {
            resources.add(server, Server::close);
            List<BrokerTable> tables = topics.tables(resources.add(new BrokerPorts(), BrokerPorts::close));
            Frames lookups = Frames.of(HeaderForm.JSON, topics.lookups());
            HostPort last = server.addresses().get(server.addresses().size() - 1);
            String topic = topics.topic(0, 0);
            register(server, tables, resources);
            lookUp(last, lookups, setup); // this warms the load generator up, and lets the peers settle
            List<Figures> rounds = new ArrayList<>();
            while (rounds.size() < setup.pace().rounds()) {
                Figures figures = Figures.NONE.with(Figure.ONE_ANSWERS, seconds(server.restart(topic)));
                if (!server.keepsRoutes()) {
                    register(server, tables, resources);
                }
                if (withLookups) {
                    figures = figures.with(Figure.FIRST_LOOKUPS_P99, lookUp(last, lookups, setup));
                }
                if (server.keepsRoutes()) {
                    register(server, tables, resources);
                }
                rounds.add(figures);
            }
            for (int round = 0; round < rounds.size(); round++) {
                Figures figures = rounds.get(round).with(Figure.ALL_ANSWER, seconds(server.restartAll(topic)));
                rounds.set(round, setup.show(side, round + 1, figures));
                register(server, tables, resources);
            }
            return rounds;
        }
    }

    private static void register(Server server, List<BrokerTable> tables, Resources resources)
            throws InterruptedException {
        resources.add(LiveBrokers.register(server.addresses(), tables), LiveBrokers::close);
    }

    /** Returns the p99 in milliseconds, which is cut short if a lookup has failed. */
    private static Value lookUp(HostPort server, Frames lookups, Setup setup) throws InterruptedException {
        try (Load load = Load.connect(server, CONNECTIONS)) {
            LoadResult result = load.open(
                    lookups.sources(CONNECTIONS),
                    LOOKUPS_PER_SECOND,
                    setup.pace().each());
            return new Value(result.micros().getValueAtPercentile(99) / 1e3, result.failures() > 0);
        }
    }

    private static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }
}
