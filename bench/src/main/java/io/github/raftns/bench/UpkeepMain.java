package io.github.raftns.bench;

import io.github.raftns.bench.cluster.RaftnsServer;
import io.github.raftns.bench.lab.process.Lab;
import io.github.raftns.bench.scenario.Flood;
import io.github.raftns.bench.scenario.Pace;
import io.github.raftns.bench.scenario.Scenarios;
import io.github.raftns.bench.scenario.Upkeep;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures what large route tables cost raftns nodes in memory, disk and restart time; {@code bin/bench scale} checks
 * the arguments and runs it after the comparison.
 */
public final class UpkeepMain {
    private static final int NODES = 3;
    private static final Duration LIFETIME_MAX = Duration.ofMinutes(30);
    /** Frequent snapshots, so that nobody waits long for one, and a size limit that fits the largest table. */
    private static final Map<String, String> SETTINGS =
            Map.of("raft.snapshotInterval", "10s", "raft.tableBytesMax", Plan.LARGE_TABLE_BYTES);

    private UpkeepMain() {}

    /** @param arguments see {@link TableRun#begin} */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        TableRun run = TableRun.begin(arguments);
        boolean quick = run.quick();
        SETTINGS.forEach((name, value) -> run.settings().put("node setting " + name, value));
        List<Upkeep> found = new ArrayList<>();
        for (Flood table : quick ? Scenarios.smallTables() : Scenarios.tables()) {
            System.err.println("what it costs to keep " + table.name() + " ...");
            found.add(quick ? of(table, "1g", Pace.ONCE) : inFull(table));
        }
        System.exit(run.report(
                "upkeep",
                Upkeep.head(),
                found.stream().map(Upkeep::row).toList(),
                found.stream().flatMap(upkeep -> upkeep.missed().stream()).toList()));
    }

    /** With the heaps and repetitions of the floods beside the stock server. */
    private static Upkeep inFull(Flood table) throws IOException, InterruptedException {
        return table.allTopics() < 1_000_000 ? of(table, "2g", Pace.FULL) : of(table, "4g", Pace.ONCE);
    }

    static Upkeep of(Flood table, String heap, Pace pace) throws IOException, InterruptedException {
        try (Lab lab = Lab.open("upkeep", LIFETIME_MAX);
                RaftnsServer server = RaftnsServer.start(lab, NODES, SETTINGS, Versus.flags(heap))) {
            return Upkeep.of(table, server, pace);
        }
    }
}
