package io.github.raftns.bench;

import io.github.raftns.bench.outage.FullRestart;
import io.github.raftns.bench.outage.MasterLoss;
import io.github.raftns.bench.outage.Outage;
import io.github.raftns.bench.outage.ProxyOutage;
import io.github.raftns.bench.outage.TableOutage;
import io.github.raftns.bench.scenario.Benchmark;
import io.github.raftns.bench.scenario.Pace;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds the command line of {@code bin/bench}, which has checked it.
 *
 * @param subcommand such as {@code all}
 * @param pattern selects benchmarks by name; empty for all of the subcommand
 * @param save whether the selected benchmarks replace their own saved results
 * @param rounds empty for those of the pace
 * @param nodeFlags what the user has added to the shipped flags of the nodes
 * @param installation the directory that the script has prepared for the servers
 * @param former the same for the former release, if this code is to be compared with that
 */
record Options(
        String subcommand,
        String pattern,
        boolean quick,
        boolean check,
        boolean save,
        OptionalInt rounds,
        boolean withStock,
        RocketmqVersion stock,
        int nodes,
        String nodeFlags,
        String commit,
        Path installation,
        Optional<Path> former) {
    private static final int USUAL_NODES = 3;
    private static final Set<String> PARTS_OF_ALL = Set.of("versus", "scale", "growth", "failover", "cost");

    /** @param arguments one {@code name=value} for each component */
    static Options parse(String... arguments) {
        Map<String, String> given = Stream.of(arguments)
                .map(argument -> argument.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        return new Options(
                given.get("subcommand"),
                given.get("pattern"),
                Boolean.parseBoolean(given.get("quick")),
                Boolean.parseBoolean(given.get("check")),
                Boolean.parseBoolean(given.get("save")),
                given.get("rounds").isEmpty()
                        ? OptionalInt.empty()
                        : OptionalInt.of(Integer.parseInt(given.get("rounds"))),
                Boolean.parseBoolean(given.get("withStock")),
                Stream.of(RocketmqVersion.values())
                        .filter(release -> release.number().equals(given.get("stock")))
                        .findFirst()
                        .orElseThrow(),
                Integer.parseInt(given.get("nodes")),
                given.get("nodeFlags").strip(),
                given.get("commit"),
                Path.of(given.get("installation")),
                Optional.of(given.get("former")).filter(path -> !path.isEmpty()).map(Path::of));
    }

    /** Tells whether the run starts stock servers. */
    boolean hasStock() {
        return withStock && !subcommand.equals("security");
    }

    Pace pace() {
        Pace pace = quick ? Pace.QUICK : Pace.FULL;
        return pace.withRounds(rounds.orElse(pace.rounds()));
    }

    /** Stock has controllers only from 5.0 on, and the loss of their leader is measured with three. */
    boolean canRun(Benchmark scenario) {
        if (scenario instanceof Outage outage && outage.event().needsRoot()) {
            return System.getProperty("user.name").equals("root");
        }
        if (scenario instanceof FullRestart) {
            return stock == RocketmqVersion.V5_5_0;
        }
        return !(scenario instanceof MasterLoss) || (stock == RocketmqVersion.V5_5_0 && nodes == USUAL_NODES);
    }

    boolean isOutage() {
        return subcommand.equals("outage");
    }

    /** Returns the words that select this run, if it has a {@link #resultFile}. */
    String command() {
        return isPart() ? subcommand + " " + pattern : subcommand;
    }

    /** Tells whether the run replaces only its own benchmarks in the saved results, and keeps the others. */
    boolean updates() {
        return save || subcommand.equals("cost") || isChart();
    }

    boolean isChart() {
        return isOutage() && pattern.equals("chart");
    }

    /** Returns the options under which a benchmark's results are written, as if its part had been run alone. */
    Options partOf(Benchmark scenario) {
        if (!pattern.isEmpty() && !save && !isChart()) {
            return this;
        }
        return selecting(
                updates() && PARTS_OF_ALL.contains(subcommand) ? "all" : subcommand,
                scenario.part().orElse(""));
    }

    private Options selecting(String otherSubcommand, String otherPattern) {
        return new Options(
                otherSubcommand,
                otherPattern,
                quick,
                check,
                save,
                rounds,
                withStock,
                stock,
                nodes,
                nodeFlags,
                commit,
                installation,
                former);
    }

    private boolean isPart() {
        return isOutage() && Set.of(ProxyOutage.PART, TableOutage.PART).contains(pattern);
    }

    /** Returns the name of the file in {@code bench/results}. A partial or altered run has none. */
    Optional<String> resultFile() {
        if (!(pattern.isEmpty() || isPart()) || rounds.isPresent() || !withStock || !nodeFlags.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(command().replace(' ', '-') + (hasStock() ? "-" + stock.number() : "")
                + (nodes == USUAL_NODES ? "" : "-nodes-" + nodes) + (quick ? "-quick" : "") + ".json");
    }

    /** Tells whether this is one of the runs that the performance page describes. */
    boolean writesPage() {
        return resultFile()
                .filter(Pages.COMMANDS.stream().map(Pages::fileOf).toList()::contains)
                .isPresent();
    }
}
