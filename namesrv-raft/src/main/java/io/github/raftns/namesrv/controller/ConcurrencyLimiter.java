package io.github.raftns.namesrv.controller;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/**
 * Lets a fixed number of jobs run at once and queues the others in arrival order. Thread-safe.
 *
 * @param <T> the jobs, distinguished by {@code equals}
 */
final class ConcurrencyLimiter<T> {
    private final int runningMax;
    private final Set<T> running = new HashSet<>(); // guarded by this
    private final Queue<T> waiting = new ArrayDeque<>(); // guarded by this

    ConcurrencyLimiter(int runningMax) {
        this.runningMax = runningMax;
    }

    /** @return true if the job may run now; otherwise it is queued, and a later {@link #leave} returns it */
    synchronized boolean enter(T job) {
        if (running.size() == runningMax) {
            waiting.add(job);
            return false;
        }
        return running.add(job);
    }

    synchronized int waiting() {
        return waiting.size();
    }

    /** @return the queued job that may run now, if any */
    synchronized Optional<T> leave(T job) {
        if (!running.remove(job)) {
            throw new IllegalStateException("job is not running: " + job);
        }
        Optional<T> next = Optional.ofNullable(waiting.poll());
        next.ifPresent(running::add);
        return next;
    }
}
