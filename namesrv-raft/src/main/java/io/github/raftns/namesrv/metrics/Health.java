package io.github.raftns.namesrv.metrics;

import java.util.List;

/**
 * Whether a node makes progress.
 *
 * @param stuck the parts that do not, empty for a node that is alive
 */
public record Health(List<Stuck> stuck) {
    public static final Health LIVE = new Health(List.of());

    public Health {
        stuck = List.copyOf(stuck);
    }

    /**
     * A part that makes no progress.
     *
     * @param millis since when, as far as the watchdog was awake to see it
     */
    public record Stuck(String part, long millis) {}

    public boolean live() {
        return stuck.isEmpty();
    }
}
