package io.github.raftns.bench;

import io.github.raftns.bench.cluster.RaftnsServer;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.cluster.StockServer;
import io.github.raftns.bench.lab.process.Lab;
import io.github.raftns.bench.lab.rocketmq.RocketmqVersion;
import io.github.raftns.bench.report.Comparison;
import io.github.raftns.bench.report.Row;
import io.github.raftns.bench.scenario.BrokerFleet;
import io.github.raftns.bench.scenario.Curve;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.InTurn;
import io.github.raftns.bench.scenario.Scenario;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs scenarios on the stock NameServer and on a cluster of ours, with the same tables. Main thread. */
final class Versus {
    private static final Duration LIFETIME_MAX = Duration.ofHours(1);
    /** Of one core. */
    private static final double COMPILING_MAX = 0.05;

    /** The same for both; the collector is the one that both take by themselves on a server, the rest as we are shipped. */
    private static final List<String> FLAGS = List.of(
            "-XX:TieredStopAtLevel=4",
            "-XX:-UseSerialGC",
            "-XX:+UseG1GC",
            "-XX:+AlwaysPreTouch",
            "-XX:+UseTransparentHugePages",
            "-XX:ThreadPriorityPolicy=1",
            "-XX:CompilerThreadPriority=4");

    private static final Path ROOT = Path.of(System.getProperty("raftns.basedir", ""));
    /** As our start script has them. A server that leaves much garbage and keeps little fares better without. */
    private static final List<Path> OUR_OPTIONS = List.of(ROOT.resolve("bin/lib/collector.jvm"));
    /** Likewise, once a start script has made it; the JVM passes over one that does not fit the class path. */
    private static final Path OUR_CLASSES = ROOT.resolve("namesrv-raft/target/classes.jsa");

    private final Plan plan;
    private final PrintStream progress;

    Versus(Plan plan, PrintStream progress) {
        this.plan = plan;
        this.progress = progress;
    }

    /** Of the JVMs of our nodes. */
    static List<String> flags(String heap) {
        return Stream.of(
                        stockFlags(heap).stream(),
                        OUR_OPTIONS.stream().map(file -> "@" + file.toAbsolutePath()),
                        classFlags().stream())
                .flatMap(flags -> flags)
                .toList();
    }

    private static List<String> classFlags() {
        return OUR_CLASSES.toFile().length() == 0
                ? List.of()
                : List.of(
                        "-XX:SharedArchiveFile=" + OUR_CLASSES.toAbsolutePath(),
                        "-Xlog:cds=off",
                        "-Xlog:cds+dynamic=off");
    }

    private static String ourOptions() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : OUR_OPTIONS) {
            lines.addAll(Files.readAllLines(file));
        }
        return lines.stream().filter(line -> line.startsWith("-")).collect(Collectors.joining(" "));
    }

    /** As much direct memory as heap, which is a JVM's default: in the lab's 512 MiB a stock server fails in a flood. */
    private static List<String> stockFlags(String heap) {
        return Stream.concat(Stream.of("-Xms" + heap, "-Xmx" + heap, "-XX:MaxDirectMemorySize=" + heap), FLAGS.stream())
                .toList();
    }

    /**
     * Starts the processes, and ends them.
     *
     * @param nodes of our cluster
     * @param settings what is known of the circumstances; the flags are added
     */
    Comparison run(RocketmqVersion version, int nodes, Map<String, String> settings)
            throws IOException, InterruptedException {
        List<String> stockFlags = stockFlags(plan.heap());
        List<String> flags = flags(plan.heap());
        SortedMap<String, String> all = new TreeMap<>(settings);
        all.put("JVM flags of every server", String.join(" ", stockFlags));
        all.put("JVM flags of our nodes besides", ourOptions());
        all.put("class archive of our nodes", classFlags().isEmpty() ? "none" : "as the start scripts make it");
        plan.settings().forEach((name, value) -> all.put("node setting " + name, value));
        if (!plan.together()) {
            return oneByOne(version, nodes, all);
        }
        progress.println("starting the servers ...");
        try (Lab lab = Lab.open("versus", LIFETIME_MAX);
                Server stock = StockServer.start(lab, version, stockFlags);
                Server ours = RaftnsServer.start(lab, nodes, plan.settings(), flags)) {
            return compare(stock, ours, all);
        }
    }

    /** Millions of topics leave no memory for a server that waits for its turn; and they stay, so each round has new servers. */
    private Comparison oneByOne(RocketmqVersion version, int nodes, SortedMap<String, String> settings)
            throws IOException, InterruptedException {
        List<Alone> stock = new ArrayList<>();
        List<Alone> ours = new ArrayList<>();
        for (int round = 1; round <= plan.pace().repetitions(); round++) {
            progress.println("round " + round + " of " + plan.pace().repetitions());
            try (Lab lab = Lab.open("versus", LIFETIME_MAX);
                    Server server = StockServer.start(lab, version, stockFlags(plan.heap()))) {
                stock.add(alone(server));
            }
            try (Lab lab = Lab.open("versus", LIFETIME_MAX);
                    Server server = RaftnsServer.start(lab, nodes, plan.settings(), flags(plan.heap()))) {
                ours.add(alone(server));
            }
        }
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < plan.scenarios().size(); i++) {
            rows.add(new Row(plan.scenarios().get(i), figuresOf(i, stock), figuresOf(i, ours)));
        }
        return new Comparison(settings, stock.get(0).name(), ours.get(0).name(), rows, List.of());
    }

    private static List<Figures> figuresOf(int scenario, List<Alone> rounds) {
        return rounds.stream().map(round -> round.figures().get(scenario)).toList();
    }

    /** What one server did in all scenarios. */
    private record Alone(String name, List<Figures> figures) {}

    private Alone alone(Server server) throws InterruptedException {
        progress.println(server.name() + ": registering its brokers ...");
        try (BrokerFleet fleet = BrokerFleet.at(server)) {
            List<Figures> figures = new ArrayList<>();
            for (Scenario scenario : plan.scenarios()) {
                progress.println(server.name() + ": " + scenario.name() + " ...");
                try (Scenario.Trial trial = scenario.on(fleet.server())) {
                    trial.warmUp(plan.pace());
                    figures.add(trial.measure(plan.pace()));
                }
            }
            return new Alone(server.name(), figures);
        }
    }

    /**
     * Asks the servers for all that they will be asked for, until their compilers are nearly done. Else rows would tell how
     * five JVMs on two cores compile their code, latencies above all: a compiler has a core for milliseconds at a time.
     */
    private void rehearse(Server... servers) throws InterruptedException {
        long begun = System.nanoTime();
        double compiling;
        do {
            long from = System.nanoTime();
            long before = compilingNanos(servers);
            askForAll(servers);
            compiling = (compilingNanos(servers) - before) / (double) (System.nanoTime() - from);
            progress.println("warming up: the servers' compilers took %.1f %% of a core".formatted(100 * compiling));
        } while (compiling > COMPILING_MAX
                && System.nanoTime() - begun < plan.pace().rehearsal().toNanos());
    }

    private static long compilingNanos(Server... servers) {
        return Stream.of(servers)
                .mapToLong(server -> server.spent().compilingNanos())
                .sum();
    }

    private void askForAll(Server... servers) throws InterruptedException {
        for (Scenario scenario : plan.scenarios()) {
            for (Server server : servers) {
                try (Scenario.Trial trial = scenario.on(server)) {
                    trial.warmUp(plan.pace());
                }
            }
        }
    }

    /** Servers that know no broker yet. */
    Comparison compare(Server stock, Server ours, SortedMap<String, String> settings) throws InterruptedException {
        progress.println("registering their brokers ...");
        try (BrokerFleet atStock = BrokerFleet.at(stock);
                BrokerFleet atOurs = BrokerFleet.at(ours)) {
            if (!plan.pace().rehearsal().isZero()) {
                progress.println("warming up ...");
                rehearse(stock, ours);
            }
            List<Curve> curves = new ArrayList<>();
            if (plan.charted()) {
                progress.println("latency against load ...");
                curves.add(Curve.of(stock, plan.pace()));
                curves.add(Curve.of(ours, plan.pace()));
            }
            List<Row> rows = new ArrayList<>();
            for (Scenario scenario : plan.scenarios()) {
                progress.print(scenario.name() + ": ");
                InTurn both = InTurn.measure(scenario, atStock.server(), atOurs.server(), plan.pace());
                Row row = new Row(scenario, both.first(), both.second());
                progress.println(row.summary());
                rows.add(row);
            }
            return new Comparison(settings, stock.name(), ours.name(), rows, curves);
        }
    }
}
