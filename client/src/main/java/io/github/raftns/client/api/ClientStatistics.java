package io.github.raftns.client.api;

import java.time.Duration;
import java.util.Objects;

/**
 * Holds the counters of a client since it was started.
 *
 * @param calls that were begun
 * @param attempts requests that were sent for them
 * @param hedges reads also sent to a second node because the first took longer than usual
 * @param hedgesWon of these, those that the second node answered first
 * @param failures calls that ended without an answer
 * @param nodesLeft how often a node was marked down
 * @param leaderChanges how often a leader was seen in a new term
 * @param keptServed lookups that were answered from the cache because no node answered
 * @param keptAge how old the route of the last lookup was by then; zero when a node gave it
 */
public record ClientStatistics(
        long calls,
        long attempts,
        long hedges,
        long hedgesWon,
        long failures,
        long nodesLeft,
        long leaderChanges,
        long keptServed,
        Duration keptAge) {
    public ClientStatistics {
        Objects.requireNonNull(keptAge, "keptAge");
    }
}
