package io.github.raftns.namesrv.request.health;

import io.github.raftns.namesrv.metrics.StallDetector;
import io.github.raftns.namesrv.metrics.WatchedSection;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Checks whether a part that the node cannot work without makes progress. */
public interface HealthCheck {
    /**
     * Called only by the watchdog's thread, once for each round of checks; never blocks.
     *
     * @return true if the part had work at the last check, still has, and has made no progress since
     */
    boolean isStalled();

    /** Checks work that must finish. An idle section is not stalled. */
    static HealthCheck of(WatchedSection section) {
        return new StallDetector(section)::isStalled;
    }

    /** Checks that a thread runs a task that is submitted to it. A thread that has ended does not count as stuck. */
    static HealthCheck echo(Executor thread) {
        return echo(thread, () -> 0);
    }

    /**
     * Like {@link #echo(Executor)}, but the task may wait for as long as the thread finishes other work.
     *
     * @param finished returns a count of that other work
     */
    static HealthCheck echo(Executor thread, LongSupplier finished) {
        return new ExecutorHealthCheck(thread, finished);
    }
}
