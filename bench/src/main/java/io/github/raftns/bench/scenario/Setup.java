package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Launcher;
import java.io.PrintStream;
import java.util.Locale;

/**
 * Holds what all benchmarks of a run share.
 *
 * @param withStock whether stock is measured as well
 */
public record Setup(Launcher launcher, Pace pace, boolean withStock, PrintStream progress) {
    public static final String STOCK = "stock";
    public static final String OURS = "raftns";

    /** Prints the figures of a round, and returns them. */
    public Figures show(String side, int round, Figures figures) {
        progress.printf(Locale.ROOT, "  %-6s round %d of %d: %s%n", side, round, pace.rounds(), figures);
        return figures;
    }

    Setup withMoreRounds(int factor) {
        return new Setup(launcher, pace.withRounds(factor * pace.rounds()), withStock, progress);
    }
}
