package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.read.ReadBarrier;
import io.github.raftns.namesrv.read.ReadPolicy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Makes followers apply route changes as soon as their leader has.
 *
 * <p>A follower normally learns that an entry is committed from the next entry or Raft heartbeat, up to a tenth of the
 * election timeout later. A read index request on the leader sends heartbeats at once, so this class issues one. At
 * most one is in flight, and one more follows for the changes made meanwhile. Thread-safe.
 */
final class CommitNotifier {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final BooleanSupplier leads;
    private final ReadBarrier barrier;
    /** Counts the changes since the request in flight began, including the one that caused it; 0 when idle. */
    private final AtomicInteger pendingChanges = new AtomicInteger();

    CommitNotifier(BooleanSupplier leads, ReadBarrier barrier) {
        this.leads = leads;
        this.barrier = barrier;
    }

    /** Returns at once. */
    void routesChanged() {
        if (leads.getAsBoolean() && pendingChanges.getAndIncrement() == 0) {
            sendHeartbeats();
        }
    }

    private void sendHeartbeats() {
        int covered = pendingChanges.get();
        barrier.await(ReadPolicy.LINEARIZABLE, TIMEOUT).whenComplete((none, unanswered) -> {
            if (unanswered != null) {
                pendingChanges.set(0); // the next regular heartbeat carries the commit index
            } else if (!pendingChanges.compareAndSet(covered, 0)) {
                sendHeartbeats();
            }
        });
    }
}
