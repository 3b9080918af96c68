package io.github.raftns.namesrv.metrics;

/** Sees by looking again and again whether a {@link WatchedSection} is stuck in one and the same piece of work. One thread. */
public final class StallDetector {
    private final WatchedSection section;
    private long seen;

    public StallDetector(WatchedSection section) {
        this.section = section;
        this.seen = section.steps();
    }

    /** Whether the piece that was under way at the last look is so still. */
    public boolean isStalled() {
        boolean busy = section.busy(); // before the steps: when these are as they were, it was busy all the while
        long steps = section.steps();
        boolean same = steps == seen;
        seen = steps;
        return busy && same;
    }
}
