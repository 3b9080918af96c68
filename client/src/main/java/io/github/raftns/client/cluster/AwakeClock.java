package io.github.raftns.client.cluster;

import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;

/**
 * Time during which this process was running, by which nodes are judged. It ticks; of the time since the last tick only so
 * much counts as a process that runs needs for the next one. So what passes while a collector holds this process, or the
 * machine has no turn for it, is not held against those who answered meanwhile. Any thread.
 */
public final class AwakeClock implements MonotonicClock {
    static final Duration TICK = Duration.ofMillis(100);
    /** Since the last tick; what goes beyond it was a pause of this process. */
    private static final long COUNTED_MAX_NANOS = TICK.toNanos() * 3 / 2;

    private record Tick(long nanos, long awakeNanos) {}

    private final MonotonicClock clock;
    private volatile Tick last;

    /** Ticks until the timers are closed. */
    AwakeClock(MonotonicClock clock, Timers timers) {
        this.clock = clock;
        long now = clock.nanoTime();
        this.last = new Tick(now, now);
        timers.every(TICK, this::tick);
    }

    private void tick() {
        long now = clock.nanoTime();
        last = new Tick(now, awake(now));
    }

    private long awake(long now) {
        Tick known = last;
        return known.awakeNanos() + Math.min(COUNTED_MAX_NANOS, now - known.nanos());
    }

    /** Stands still, a tick and a half after the last one, for as long as no other comes. */
    @Override
    public long nanoTime() {
        return awake(clock.nanoTime());
    }
}
