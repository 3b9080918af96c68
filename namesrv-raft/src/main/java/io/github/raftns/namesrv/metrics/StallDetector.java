package io.github.raftns.namesrv.metrics;

/** Detects by polling that a {@link WatchedSection} is stuck in one piece of work. Used by one thread. */
public final class StallDetector {
    private final WatchedSection section;
    private long seen;

    public StallDetector(WatchedSection section) {
        this.section = section;
        this.seen = section.steps();
    }

    /** Returns whether the piece of work that was running at the previous call is still running. */
    public boolean isStalled() {
        boolean busy = section.busy(); // read first: if the steps are then unchanged, it was busy the whole time
        long steps = section.steps();
        boolean same = steps == seen;
        seen = steps;
        return busy && same;
    }
}
