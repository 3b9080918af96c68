package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.read.ReadBarrier;
import io.github.raftns.namesrv.read.ReadPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Lets questions and verdicts wait until this node is known to lead still, and shows what was committed before they came: one read
 * index for all that came meanwhile. Owner of the leases only.
 */
final class LeadershipConfirmations {
    private static final Duration READ_INDEX_TIMEOUT = Duration.ofSeconds(1);

    private final ReadBarrier barrier;
    private final Executor owner;
    private List<Consumer<Boolean>> waiting = new ArrayList<>();
    private boolean inFlight;

    LeadershipConfirmations(ReadBarrier barrier, Executor owner) {
        this.barrier = barrier;
        this.owner = owner;
    }

    /** @param next hears whether the read index was had; called later, always */
    void await(Consumer<Boolean> next) {
        waiting.add(next);
        if (!inFlight) {
            requestReadIndex();
        }
    }

    private void requestReadIndex() {
        inFlight = true;
        List<Consumer<Boolean>> askedFor = waiting;
        waiting = new ArrayList<>();
        GuardedCall.make(
                () -> barrier.await(ReadPolicy.LINEARIZABLE, READ_INDEX_TIMEOUT)
                        .handle((passed, failed) -> failed == null),
                false,
                owner,
                leads -> answered(askedFor, leads));
    }

    private void answered(List<Consumer<Boolean>> askedFor, boolean leads) {
        inFlight = false;
        if (!waiting.isEmpty()) {
            requestReadIndex(); // who came meanwhile may wait for what was committed after the question
        }
        askedFor.forEach(next -> next.accept(leads));
    }
}
