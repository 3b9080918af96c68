package io.github.raftns.bench;

import io.github.raftns.bench.cluster.ProfiledCluster;
import io.github.raftns.bench.lab.process.Lab;
import io.github.raftns.bench.scenario.Failover;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures failover by losing the leader again and again; {@code bin/bench failover} checks the arguments and runs it.
 */
public final class FailoverMain {
    private static final Duration LIFETIME_MAX = Duration.ofHours(1);

    /** How soon a change must be accepted after a leader was asked to end. */
    private static final Duration AFTER_SHUTDOWN = Duration.ofMillis(300);

    /**
     * How soon a change must be accepted after a kill.
     *
     * @param profile as {@code raft.profile} has it
     */
    private record Promise(String profile, Duration median, Duration longest) {}

    private static final List<Promise> PROMISES = List.of(
            new Promise("steady", Duration.ofSeconds(2), Duration.ofMillis(3_500)),
            new Promise("fast", Duration.ofMillis(750), Duration.ofMillis(1_500)));

    private FailoverMain() {}

    /** @param arguments see {@link TableRun#begin} */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        TableRun run = TableRun.begin(arguments);
        boolean quick = run.quick();
        List<String> missed = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (Promise promise : PROMISES) {
            try (Lab lab = Lab.open("failover", LIFETIME_MAX)) {
                System.err.println("starting nodes of profile " + promise.profile() + " ...");
                ProfiledCluster cluster = ProfiledCluster.start(lab, promise.profile(), Versus.flags("1g"));
                Failover kills = Failover.of(cluster.kills(), quick ? 5 : 50, System.err);
                Failover pauses = Failover.of(cluster.pauses(), quick ? 2 : 20, System.err);
                Failover shutdowns = Failover.of(cluster.shutdowns(), quick ? 2 : 20, System.err);
                lines.addAll(List.of(kills.row(), pauses.row(), shutdowns.row()));
                missed.addAll(kills.missed(promise.median(), promise.longest()));
                missed.addAll(shutdowns.missed(AFTER_SHUTDOWN, AFTER_SHUTDOWN));
            }
        }
        System.exit(run.report("failover", Failover.HEAD, lines, missed));
    }
}
