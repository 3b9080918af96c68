package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Compares the append latencies of the leader and each follower, so that a leader with a slow disk does not transfer
 * the leadership to an equally slow node. A follower's latency is the round trip of the leader's request. Thread-safe.
 */
final class AppendTimes {
    /** The disk explains a stall of up to this many append latencies. A snapshot takes about half as many syncs. */
    private static final int SYNCS_IN_A_ROW_MAX = 20;

    private final MonotonicClock clock;
    private final Times own = new Times();
    private final Map<Endpoint, Times> followers = new ConcurrentHashMap<>();

    AppendTimes(MonotonicClock clock) {
        this.clock = clock;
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
     * Returns the live voters that would lead better than this stalled leader. If its disk explains the stall, they
     * must append twice as fast and form a quorum without it, or commits would still wait for a slow disk.
     */
    List<Endpoint> successors(List<Endpoint> live, int quorum, Duration stall) {
        long ownNanos = own.nanos();
        if (stall.toNanos() > ownNanos * SYNCS_IN_A_ROW_MAX) {
            return live;
        }
        List<Endpoint> faster = live.stream()
                .filter(voter ->
                        followers.containsKey(voter) && followers.get(voter).nanos() < ownNanos / 2)
                .toList();
        return faster.size() >= quorum ? faster : List.of();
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
