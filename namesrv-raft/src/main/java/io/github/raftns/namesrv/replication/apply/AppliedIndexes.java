package io.github.raftns.namesrv.replication.apply;

import io.github.raftns.namesrv.replication.leadership.ReadNotPossible;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Lets callers wait until this node has applied a log index, which is how a node reads its own writes. The apply thread
 * reports its progress, and waiters are completed on the completion thread. Thread-safe; it holds a lock only briefly.
 */
public final class AppliedIndexes {
    private final Executor completion;
    private final Timers timers;
    private final int waitersMax;
    private final PriorityQueue<Waiter> waiters =
            new PriorityQueue<>(Comparator.comparing(Waiter::index)); // guarded by itself
    private volatile LogIndex applied = LogIndex.NONE;

    public AppliedIndexes(Executor completion, Timers timers, int waitersMax) {
        this.completion = completion;
        this.timers = timers;
        this.waitersMax = waitersMax;
    }

    private record Waiter(LogIndex index, CompletableFuture<Void> passed) {}

    /** Called when the apply thread has reached this index and the listener has been notified. */
    void advance(LogIndex index) {
        applied = index;
        completeUpTo(index);
    }

    /** Returns the last index that was applied and passed to the listener. */
    public LogIndex applied() {
        return applied;
    }

    private void completeUpTo(LogIndex index) {
        List<Waiter> reached = new ArrayList<>();
        synchronized (waiters) {
            while (!waiters.isEmpty() && waiters.peek().index().compareTo(index) <= 0) {
                reached.add(waiters.poll());
            }
        }
        if (!reached.isEmpty()) {
            completion.execute(() -> reached.forEach(waiter -> waiter.passed().complete(null)));
        }
    }

    public CompletionStage<Void> await(LogIndex index, Duration timeout) {
        if (applied.compareTo(index) >= 0) {
            return CompletableFuture.completedFuture(null);
        }
        Waiter waiter = new Waiter(index, new CompletableFuture<>());
        synchronized (waiters) {
            if (waiters.size() >= waitersMax) {
                return CompletableFuture.failedFuture(new ReadNotPossible("too many reads wait for an index"));
            }
            waiters.add(waiter);
        }
        Timers.Timer timer = timers.after(timeout, () -> expire(waiter));
        CompletionStage<Void> passed = waiter.passed().whenComplete((none, late) -> timer.cancel());
        if (applied.compareTo(index) >= 0) {
            completeUpTo(applied); // it was applied between the first check and joining the queue
        }
        return passed;
    }

    private void expire(Waiter waiter) {
        synchronized (waiters) {
            waiters.remove(waiter);
        }
        completion.execute(() -> waiter.passed()
                .completeExceptionally(new ReadNotPossible(
                        "index " + waiter.index() + " was not applied in time; this node is at " + applied)));
    }
}
