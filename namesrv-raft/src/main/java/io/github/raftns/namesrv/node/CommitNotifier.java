package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.read.ReadBarrier;
import io.github.raftns.namesrv.read.ReadPolicy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Lets the followers show changed routes as soon as their leader does. A follower learns that its last entry is committed
 * with the next entry or heartbeat, a tenth of the election timeout later; a read index, which the leader puts to itself
 * here, sends heartbeats now. One is under way at a time, and one more follows for what changed meanwhile. Any thread.
 */
final class CommitNotifier {
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final BooleanSupplier leads;
    private final ReadBarrier barrier;
    /** Changes since the question that is under way, that one's own included; 0 when none is. */
    private final AtomicInteger untold = new AtomicInteger();

    CommitNotifier(BooleanSupplier leads, ReadBarrier barrier) {
        this.leads = leads;
        this.barrier = barrier;
    }

    /** Returns at once. */
    void routesChanged() {
        if (leads.getAsBoolean() && untold.getAndIncrement() == 0) {
            tell();
        }
    }

    private void tell() {
        int toldOf = untold.get();
        barrier.await(ReadPolicy.LINEARIZABLE, PATIENCE).whenComplete((none, unanswered) -> {
            if (unanswered != null) {
                untold.set(0); // the next heartbeat tells
            } else if (!untold.compareAndSet(toldOf, 0)) {
                tell();
            }
        });
    }
}
