package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Compares how long the leader and each follower take to append entries, so that a leader does not hand over for a slow
 * disk to a node whose disk is as slow. A follower's time is that of the leader's request. Thread-safe.
 */
final class AppendTimes {
    /** A snapshot holds the apply thread for about this many syncs. */
    private static final int SYNCS_IN_A_ROW = 10;

    private final MonotonicClock clock;
    private final long slowNanos;
    private final Times own = new Times();
    private final Map<Endpoint, Times> followers = new ConcurrentHashMap<>();

    AppendTimes(MonotonicClock clock, Duration stallTimeout) {
        this.clock = clock;
        this.slowNanos = stallTimeout.toNanos() / SYNCS_IN_A_ROW;
    }

    /** Notes that an append to this node's log begins, and returns what to run when it has ended. */
    Runnable beginOwn() {
        return own.begin();
    }

    /** Notes that entries are sent to a follower, and returns what to run if it answers. */
    Runnable beginAt(Endpoint follower) {
        return followers.computeIfAbsent(follower, first -> new Times()).begin();
    }

    /**
     * Returns false if this node's disk is slow enough to explain a stall, and the follower's is not twice as fast.
     *
     * @param stall how long it has lasted. One that no run of syncs explains counts as a slower disk
     */
    boolean wouldLeadBetter(Endpoint follower, Duration stall) {
        long ownNanos = own.nanos();
        Times other = followers.get(follower);
        return ownNanos < slowNanos || (other != null && other.nanos() < Math.max(ownNanos, stall.toNanos() / SYNCS_IN_A_ROW) / 2);
    }

    private final class Times {
        private long latestNanos;
        private OptionalLong waitingSinceNanos = OptionalLong.empty();

        synchronized Runnable begin() {
            long begun = clock.nanoTime();
            waitingSinceNanos = OptionalLong.of(waitingSinceNanos.orElse(begun));
            return () -> end(begun);
        }

        private synchronized void end(long begun) {
            latestNanos = clock.nanoTime() - begun;
            waitingSinceNanos = OptionalLong.empty();
        }

        /** Returns the time of the latest append, or of one that is in progress and has taken longer. */
        synchronized long nanos() {
            long now = clock.nanoTime();
            return Math.max(latestNanos, now - waitingSinceNanos.orElse(now));
        }
    }
}
