package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.ProfiledCluster;
import java.io.PrintStream;
import java.time.Duration;

/**
 * Measures whether a healthy cluster keeps its leader while the machine has no idle core.
 *
 * @param profile of the cluster
 * @param elections that were begun, by whomever; none was needed
 * @param lookups that were answered meanwhile
 * @param failedChanges of the 20 a second that a broker made meanwhile
 */
public record Calm(String profile, Duration time, long elections, long lookups, long failedChanges) {
    /** The first two lines of a table of these. */
    public static final String HEAD =
            "| profile | minutes | elections | lookups/s | failed changes |\n|---|---|---|---|---|";

    private static final Duration STEP = Duration.ofMinutes(1);

    /** @param progress hears of each minute */
    public static Calm of(ProfiledCluster cluster, Duration time, PrintStream progress) throws InterruptedException {
        try (FullLoad load = new FullLoad(cluster.addresses())) {
            long term = cluster.term();
            Calm found = new Calm(cluster.profile(), Duration.ZERO, 0, 0, 0);
            while (found.time.compareTo(time) < 0) {
                Duration left = time.minus(found.time);
                Duration step = left.compareTo(STEP) < 0 ? left : STEP;
                long answered = load.press(step);
                found = new Calm(
                        found.profile,
                        found.time.plus(step),
                        cluster.term() - term,
                        found.lookups + answered,
                        load.failedChanges());
                progress.println(found.row());
            }
            return found;
        }
    }

    /** Its row under {@link #HEAD}. */
    public String row() {
        return "| %s | %d | %d | %,d | %,d |"
                .formatted(profile, time.toMinutes(), elections, lookups / time.toSeconds(), failedChanges);
    }
}
