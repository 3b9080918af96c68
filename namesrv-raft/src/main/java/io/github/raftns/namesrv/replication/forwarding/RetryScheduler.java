package io.github.raftns.namesrv.replication.forwarding;

import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Retries the writes that could not reach a leader: when a new leader is known, and otherwise at a short interval. One
 * timer serves all of them, however many an election holds up. It also tracks forwarded writes, so that they can stop
 * waiting for a former leader.
 *
 * <p>Thread-safe. The thread that removes a write from the waiting set is the one that retries it.
 */
final class RetryScheduler {
    /** The delay between the first two attempts with a new leader. */
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(5);

    private final Timers timers;
    private final Executor retryThread;
    private final Duration retryInterval;
    private final BooleanSupplier leaderKnown;
    private final Set<PendingWrite> waiting = inOrderOfArrival();
    private final Set<PendingWrite> forwarded = inOrderOfArrival();

    private final AtomicBoolean timerSet = new AtomicBoolean();

    RetryScheduler(Timers timers, Executor retryThread, Duration retryInterval, BooleanSupplier leaderKnown) {
        this.timers = timers;
        this.retryThread = retryThread;
        this.retryInterval = retryInterval;
        this.leaderKnown = leaderKnown;
    }

    /** Keeps insertion order, so that the writes of one broker are retried in the order in which they arrived. */
    private static Set<PendingWrite> inOrderOfArrival() {
        return Collections.newSetFromMap(Collections.synchronizedMap(new LinkedHashMap<>()));
    }

    void schedule(PendingWrite write) {
        waiting.add(write);
        setTimer();
    }

    private void setTimer() {
        if (timerSet.compareAndSet(false, true)) {
            timers.after(retryInterval, this::retryIsDue);
        }
    }

    private void retryIsDue() {
        timerSet.set(false);
        if (leaderKnown.getAsBoolean()) {
            retryAll();
        } else if (!waiting.isEmpty()) {
            setTimer(); // no leader yet; saves thousands of useless attempts during an election
        }
    }

    /** Records that the write waits for another node's response, until {@link #onResponse}. */
    void onForwarded(PendingWrite write) {
        forwarded.add(write);
    }

    void onResponse(PendingWrite write) {
        forwarded.remove(write);
    }

    /** Retries the waiting writes with the new leader, and lets forwarded ones stop waiting for a former leader. */
    void onLeaderChange(Leadership now) {
        List.copyOf(forwarded).forEach(write -> write.onLeaderChange(now));
        if (!waiting.isEmpty()) {
            retryWithBackoff(FIRST_BACKOFF);
        }
    }

    /**
     * Followers learn of a new leader before it accepts writes, since it must first commit an entry of its term. That
     * takes milliseconds, so retries start quickly and back off to the regular interval.
     */
    private void retryWithBackoff(Duration backoff) {
        retryAll();
        if (backoff.compareTo(retryInterval) < 0) {
            timers.after(backoff, () -> retryWithBackoff(backoff.multipliedBy(2)));
        }
    }

    /** Removes a write that needs no retry any more. */
    void cancel(PendingWrite write) {
        waiting.remove(write);
    }

    private void retryAll() {
        List<PendingWrite> due = new ArrayList<>(waiting);
        due.removeIf(write -> !waiting.remove(write));
        due.forEach(write -> retryThread.execute(write::attempt));
    }
}
