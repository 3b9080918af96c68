package io.github.raftns.agent.decision;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Tracks a deadline. A new instance has already passed. Used by one thread at a time. */
final class Deadline {
    private final LongSupplier nanoClock;
    private long nanos;

    Deadline(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.nanos = nanoClock.getAsLong();
    }

    void reset(Duration fromNow) {
        nanos = nanoClock.getAsLong() + fromNow.toNanos();
    }

    boolean hasPassed() {
        return nanoClock.getAsLong() - nanos >= 0;
    }
}
