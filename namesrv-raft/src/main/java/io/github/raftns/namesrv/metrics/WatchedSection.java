package io.github.raftns.namesrv.metrics;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A stretch of work that must come to an end, as its thread marks it: so that somebody else can see that it does not.
 * It reads no clock; whoever watches has one. Marked by one thread at a time, read by any: were there two inside, one
 * that is stuck would hide behind the other.
 */
public final class WatchedSection {
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong ended = new AtomicLong();

    /** The work begins. Each call needs its {@link #leave}, in a {@code finally}. */
    public void enter() {
        begun.incrementAndGet();
    }

    public void leave() {
        ended.incrementAndGet();
    }

    /** Inside: one piece of the work has ended, and the next begins. */
    public void next() {
        ended.incrementAndGet();
        begun.incrementAndGet();
    }

    /** Whether work is under way. */
    public boolean busy() {
        return ended.get() != begun.get();
    }

    /** A number that changes with each beginning and each end. */
    public long steps() {
        return begun.get() + ended.get();
    }
}
