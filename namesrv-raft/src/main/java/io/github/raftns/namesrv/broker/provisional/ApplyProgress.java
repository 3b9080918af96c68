package io.github.raftns.namesrv.broker.provisional;

import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Notices that a node applies no entries. A node that is behind its leader and stands still, as on a disk that hangs,
 * would otherwise serve frozen routes for as long as it hears that leader. One that is merely slow needs no copy.
 *
 * <p>One thread polls it.
 */
public final class ApplyProgress {
    private final Supplier<LogIndex> applied;
    private final Duration limit;
    private final MonotonicClock clock;
    private LogIndex last; // null before the first poll
    private long lastChangeNanos;

    public ApplyProgress(Supplier<LogIndex> applied, Duration limit, MonotonicClock clock) {
        this.applied = applied;
        this.limit = limit;
        this.clock = clock;
    }

    /** Returns whether all polls within the limit have seen the same applied index. */
    public boolean standsStill() {
        LogIndex now = applied.get();
        if (!now.equals(last)) {
            last = now;
            lastChangeNanos = clock.nanoTime();
        }
        return clock.nanoTime() - lastChangeNanos > limit.toNanos();
    }
}
