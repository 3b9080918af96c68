package io.github.raftns.bench;

import io.github.raftns.bench.cluster.RaftnsServer;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.lab.process.Lab;
import io.github.raftns.bench.scenario.Growth;
import io.github.raftns.bench.scenario.Pace;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Measures whether requests cost more with a large route table; {@code bin/bench growth} checks the arguments and runs
 * it.
 */
public final class GrowthMain {

    private static final Duration LIFETIME_MAX = Duration.ofMinutes(15);

    private GrowthMain() {}

    /** @param arguments see {@link TableRun#begin} */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        TableRun run = TableRun.begin(arguments);
        System.err.println("a node with a small table and one with a large one, in turn ...");
        List<Growth> found = measure(run.quick() ? Pace.QUICK : Pace.FULL);
        System.exit(run.report(
                "growth",
                Growth.HEAD,
                found.stream().map(Growth::row).toList(),
                found.stream().flatMap(growth -> growth.missed().stream()).toList()));
    }

    /** On single nodes: neither request goes further than the node that reads it. */
    static List<Growth> measure(Pace pace) throws IOException, InterruptedException {
        try (Lab ofSmall = Lab.open("small-table", LIFETIME_MAX);
                Lab ofLarge = Lab.open("large-table", LIFETIME_MAX);
                Server small = RaftnsServer.start(ofSmall, 1, Map.of(), Versus.flags("1g"));
                Server large = RaftnsServer.start(ofLarge, 1, Map.of(), Versus.flags("1g"))) {
            return Growth.measure(small, large, pace);
        }
    }
}
