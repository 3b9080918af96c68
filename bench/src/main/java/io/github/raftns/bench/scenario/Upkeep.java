package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Kept;
import io.github.raftns.bench.cluster.RaftnsServer;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.rpc.message.HeaderForm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures what a route table costs raftns nodes: to register it, to store it, and to restart with it.
 *
 * @param table its name
 * @param taken what was measured while its brokers registered
 * @param logBytes on a node's disk after that
 * @param kept on the same disk after another snapshot
 * @param restarted from the new start of a killed node to its first answer, which it gives when it is ready; the median
 * @param installed the same where the disk is empty, so that the node gets a snapshot from another
 * @param missed bounds of the table that do not hold, in words
 */
public record Upkeep(
        String table,
        Figures taken,
        long logBytes,
        Kept kept,
        Duration restarted,
        Duration installed,
        List<String> missed) {
    private static final List<String> COLUMNS = List.of(
            "table",
            "registered on all nodes, s",
            "lookup p99 meanwhile, ms",
            "live heap, MiB",
            "log, MiB",
            "snapshot, MiB",
            "taken in, s",
            "killed and started: first answer, s",
            "with an empty disk, s");

    private static final double MILLIS_PER_SECOND = 1e3;
    private static final double MEBIBYTE = 1 << 20;

    /**
     * Lets the brokers come, and hurts a node.
     *
     * @param server whose nodes take snapshots within minutes by themselves
     * @param pace of which the repetitions are those of the restart
     */
    public static Upkeep of(Flood flood, RaftnsServer server, Pace pace) throws InterruptedException {
        try (BrokerFleet fleet = BrokerFleet.at(server);
                Scenario.Trial trial = flood.on(server)) {
            trial.warmUp(pace);
            Figures taken = trial.measure(pace);
            long logBytes = server.kept().logBytes();
            // the log goes back to the last snapshot but one: after two, a new node cannot begin with it
            server.awaitSnapshots();
            change(fleet.server());
            server.awaitSnapshots();
            Kept kept = server.kept();
            Duration restarted = medianRestart(server, flood.lastTopic(), pace.repetitions());
            Duration installed = server.restartEmpty(flood.lastTopic());
            server.awaitReady();
            server.verify();
            Figures all = taken.with(Figure.FIRST_ANSWER, restarted.toMillis() / MILLIS_PER_SECOND);
            List<String> missed = flood.bounds().stream()
                    .filter(bound -> !bound.holds(all, all))
                    .map(bound -> flood.name() + ": " + bound.describe(all, all))
                    .toList();
            return new Upkeep(flood.name(), taken, logBytes, kept, restarted, installed, missed);
        }
    }

    private static Duration medianRestart(RaftnsServer server, String topic, int times) throws InterruptedException {
        List<Duration> restarts = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            restarts.add(server.restart(topic));
            server.awaitReady();
        }
        return restarts.stream().sorted().toList().get(times / 2);
    }

    private static void change(Server server) throws InterruptedException {
        try (Load load = Load.connect(server.address(), 1)) {
            load.untilAccepted(
                    Frames.of(
                                    HeaderForm.JSON,
                                    List.of(BrokerTable.of(0, "another", 1).registration()))
                            .sources(1),
                    LiveBrokers.AFTER_REFUSAL);
        }
    }

    /** The first two lines of a table of these. */
    public static String head() {
        return line(COLUMNS.stream()) + "\n" + line(COLUMNS.stream().map(column -> "---"));
    }

    /** Its row. */
    public String row() {
        return line(Stream.of(
                table,
                text(Figure.UNTIL_REGISTERED),
                text(Figure.LOOKUP_P99),
                text(Figure.LIVE_HEAP),
                Figure.text(logBytes / MEBIBYTE),
                Figure.text(kept.snapshotBytes() / MEBIBYTE),
                seconds(kept.snapshotTook()),
                seconds(restarted),
                seconds(installed)));
    }

    private static String line(Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| ", " |"));
    }

    private String text(Figure figure) {
        return Figure.text(taken.of(figure).orElseThrow());
    }

    private static String seconds(Duration time) {
        return Figure.text(time.toMillis() / MILLIS_PER_SECOND);
    }
}
