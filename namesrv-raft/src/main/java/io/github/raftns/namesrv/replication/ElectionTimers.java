package io.github.raftns.namesrv.replication;

import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Lengthens JRaft's election timers by the time that the disks need. A candidate saves its term and vote once, and a
 * voter twice. JRaft counts those saves against one election timeout, so with slow disks every term would fail.
 *
 * <p>A node restarts its timers after it has saved its vote, with an extra timeout of three times that save. This
 * covers a voter with a similar disk. For slower voters, the extra timeout is at least as long as the previous term if
 * that has just failed to elect a leader. Otherwise it is a few milliseconds with fast disks. The time to detect a dead
 * leader never changes.
 *
 * <p>JRaft saves under the node's lock. {@link #leaderKnown} may be called on any thread.
 */
final class ElectionTimers {
    /** The voter's two saves, and one more as a margin. */
    private static final int SAVES_AWAITED = 3;

    /** A longer gap between two votes means that there was no quorum, and says nothing about the disks. */
    private static final Duration FAILED_TERM_MAX = ReplicationTiming.VOTE_MAX.multipliedBy(3);

    private final Consumer<Duration> restart;
    private final MonotonicClock clock;
    private volatile OptionalLong lastVoteNanos = OptionalLong.empty();

    /** @param restart starts the timers of a candidate and of a voter again, with this extra timeout */
    ElectionTimers(Consumer<Duration> restart, MonotonicClock clock) {
        this.restart = restart;
        this.clock = clock;
    }

    /** Runs a save of the term, with or without a vote, and returns whether it has succeeded. */
    boolean saveAndRestart(BooleanSupplier save, boolean withVote) {
        long begun = clock.nanoTime();
        restart.accept(ReplicationTiming.VOTE_MAX); // so that no timer expires during the save
        boolean saved = save.getAsBoolean();
        restart.accept(withVote ? extraTimeout(begun) : Duration.ZERO);
        return saved;
    }

    private Duration extraTimeout(long saveBegunNanos) {
        long sinceLastVote = saveBegunNanos - lastVoteNanos.orElse(saveBegunNanos);
        long failedTerm = sinceLastVote <= FAILED_TERM_MAX.toNanos() ? sinceLastVote : 0;
        lastVoteNanos = OptionalLong.of(saveBegunNanos);
        long needed = Math.max(SAVES_AWAITED * (clock.nanoTime() - saveBegunNanos), failedTerm);
        return Duration.ofNanos(Math.min(needed, ReplicationTiming.VOTE_MAX.toNanos()));
    }

    void leaderKnown() {
        lastVoteNanos = OptionalLong.empty();
    }
}
