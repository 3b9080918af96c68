package io.github.raftns.namesrv.metrics;

import java.util.List;

/**
 * Says whether all vital threads of a node make progress.
 *
 * @param stuck the parts that make no progress; empty for a healthy node
 */
public record Health(List<Stuck> stuck) {
    public static final Health LIVE = new Health(List.of());

    public Health {
        stuck = List.copyOf(stuck);
    }

    /**
     * A part that makes no progress.
     *
     * @param millis for how long, not counting time in which the watchdog itself was paused
     */
    public record Stuck(String part, long millis) {}

    public boolean live() {
        return stuck.isEmpty();
    }
}
