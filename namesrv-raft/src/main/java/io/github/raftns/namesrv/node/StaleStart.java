package io.github.raftns.namesrv.node;

import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.WallClock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides whether a node that has not caught up since its start may serve its stored state, because there is no leader
 * to catch up with. It may once no leader has been known for {@code raft.maxStaleness}, if its state was up to date
 * within {@code raft.serveStaleFor}. Polled on the timer thread.
 */
final class StaleStart {
    /** This removes the age limit, under {@code follow-brokers} and for a node that cannot write to its disk. */
    static final Duration ANY_AGE = Duration.ofMillis(Long.MAX_VALUE);

    private final OptionalLong upToDateAtMillis;
    private final Duration maxStaleness;
    private final Duration serveStaleFor;
    private final MonotonicClock clock;
    private final WallClock wall;
    private long leaderKnownNanos;

    /** @param upToDateAtMillis wall-clock time of the last leader contact before this start; empty if there was none */
    StaleStart(
            OptionalLong upToDateAtMillis,
            Duration maxStaleness,
            Duration serveStaleFor,
            MonotonicClock clock,
            WallClock wall) {
        this.upToDateAtMillis = upToDateAtMillis;
        this.maxStaleness = maxStaleness;
        this.serveStaleFor = serveStaleFor;
        this.clock = clock;
        this.wall = wall;
        this.leaderKnownNanos = clock.nanoTime();
    }

    /** @param why the reason for the decision */
    record Decision(boolean serve, String why) {}

    /** Returns empty while a leader is known, or was known so recently that it may come back. */
    Optional<Decision> check(boolean leaderKnown) {
        long now = clock.nanoTime();
        if (leaderKnown) {
            leaderKnownNanos = now;
        }
        if (now - leaderKnownNanos < maxStaleness.toNanos()) {
            return Optional.empty();
        }
        return Optional.of(decide());
    }

    private Decision decide() {
        if (upToDateAtMillis.isEmpty()) {
            return new Decision(false, "no leader is known, and none was ever heard");
        }
        long ageMillis = wall.millis() - upToDateAtMillis.getAsLong();
        if (ageMillis < 0 && !serveStaleFor.equals(ANY_AGE)) {
            return new Decision(
                    false, "no leader is known, and the last was heard later than it is now: the clock was set back");
        }
        return new Decision(
                ageMillis < serveStaleFor.toMillis(),
                "no leader is known, and the last was heard " + ageMillis + " ms ago");
    }
}
