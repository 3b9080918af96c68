package io.github.raftns.client.cluster;

import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;

/**
 * Measures the time during which this process was running, so that its own pauses do not count as timeouts of nodes.
 * The clock ticks, and counts at most a tick and a half since the last tick. A garbage collection or a lack of CPU
 * therefore adds almost nothing. Any thread.
 */
public final class AwakeClock implements MonotonicClock {
    static final Duration TICK = Duration.ofMillis(100);
    /** The most time that counts since the last tick. Anything beyond it was a pause of this process. */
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

    @Override
    public long nanoTime() {
        return awake(clock.nanoTime());
    }
}
