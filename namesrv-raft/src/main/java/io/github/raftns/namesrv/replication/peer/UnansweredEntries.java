package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;

/**
 * Counts the bytes of log entries that one follower has been sent and has not answered, and estimates how long they can
 * take to get there. Thread-safe.
 */
final class UnansweredEntries {
    private final MonotonicClock clock;
    private long bytes;
    /** The size of the largest request since the follower last had no unanswered entries. */
    private int largestRequestBytes;
    /** When the follower last answered, or when it was sent entries after it had answered all. */
    private long waitingSinceNanos;

    UnansweredEntries(MonotonicClock clock) {
        this.clock = clock;
    }

    /** Adds a request, and returns how long it and the earlier unanswered ones need on the slowest supported link. */
    synchronized Duration add(int requestBytes) {
        if (bytes == 0) {
            waitingSinceNanos = clock.nanoTime();
            largestRequestBytes = 0;
        }
        largestRequestBytes = Math.max(largestRequestBytes, requestBytes);
        bytes += requestBytes;
        return ReplicationTiming.transferTime(bytes);
    }

    /** Removes a request that was answered, or has failed. */
    synchronized void remove(int requestBytes, boolean answered) {
        bytes -= requestBytes;
        if (answered) {
            waitingSinceNanos = clock.nanoTime();
        }
    }

    /** Returns whether a slow link can explain that not even the oldest request has been answered yet. */
    synchronized boolean mayBeInTransit() {
        Duration forOneRequest = ReplicationTiming.transferTime(Math.min(bytes, largestRequestBytes));
        return clock.nanoTime() - waitingSinceNanos < forOneRequest.toNanos();
    }
}
