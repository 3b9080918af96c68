package io.github.raftns.namesrv.health;

import io.github.raftns.namesrv.request.ReplyHistory;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;

/**
 * Whether this whole process stood still a moment ago: stopped, suspended, or in a long collection. What it reads after
 * that is old, and who closed a connection meanwhile may have given this node up (design A7, D11): by this node's own
 * clock such a sender was answered at once. Known from a beat that comes late. Any thread; {@link #beat} on one.
 */
public final class PauseDetector {
    /** How often {@link #beat} is called. */
    public static final Duration BEAT = Duration.ofMillis(500);

    private final MonotonicClock clock;
    private volatile long beatNanos;
    private volatile boolean any;
    private volatile long awakeNanos;

    public PauseDetector(MonotonicClock clock) {
        this.clock = clock;
        this.beatNanos = clock.nanoTime();
    }

    /** Begins to beat; the handle ends it. What came before, as a long start, is no standstill: nobody was heard yet. */
    public Timers.Timer start(Timers timers) {
        beatNanos = clock.nanoTime();
        return timers.every(BEAT, this::beat);
    }

    public void beat() {
        long now = clock.nanoTime();
        if (isLate(now)) {
            awakeNanos = now;
            any = true;
        }
        beatNanos = now;
    }

    /** Also in the first moment after it, when the beat has not noticed yet. */
    public boolean isRecent() {
        long now = clock.nanoTime();
        return isLate(now) || (any && now - awakeNanos <= ReplyHistory.MEMORY.toNanos());
    }

    /** A time in it, or its end, as long as that is recent: what came after that was read after it. */
    public long endedNanos() {
        long now = clock.nanoTime();
        return isLate(now) ? beatNanos + BEAT.toNanos() : awakeNanos; // the same until the beat notices
    }

    /** A shorter one makes nobody give up. */
    private boolean isLate(long now) {
        return now - beatNanos > BEAT.plus(ReplyHistory.LATE).toNanos();
    }
}
