package io.github.raftns.namesrv.metrics;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets a thread mark the start and end of its work, so that another thread can detect that the work is stuck. It reads
 * no clock; the observer has one. Any thread may read it, but only one may be inside at a time, since a second one's
 * progress would hide that the first is stuck.
 */
public final class WatchedSection {
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong ended = new AtomicLong();

    /** Marks the start of the work. Each call needs its {@link #leave}, in a {@code finally}. */
    public void enter() {
        begun.incrementAndGet();
    }

    public void leave() {
        ended.incrementAndGet();
    }

    /** Marks that one piece of work has ended and the next begins. Call it between enter and leave. */
    public void next() {
        ended.incrementAndGet();
        begun.incrementAndGet();
    }

    /** Returns whether work is in progress. */
    public boolean busy() {
        return ended.get() != begun.get();
    }

    /** A number that changes with each beginning and each end. */
    public long steps() {
        return begun.get() + ended.get();
    }
}
