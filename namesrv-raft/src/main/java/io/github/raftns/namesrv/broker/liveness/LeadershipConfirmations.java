package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Confirms by a read index that this node still leads and has applied everything committed before the call. All callers
 * that arrive while one read index is in flight share the next. Liveness thread only.
 */
final class LeadershipConfirmations {
    /**
     * This is long because a read index waits until earlier entries are applied, which takes an overloaded leader
     * seconds. Registrations that timed out would be retried and add load. JRaft fails sooner if the quorum is lost.
     */
    private static final Duration READ_INDEX_TIMEOUT = Duration.ofSeconds(10);

    private final ReadBarrier barrier;
    private final Executor owner;
    private List<Consumer<Boolean>> waiting = new ArrayList<>();
    private boolean inFlight;

    LeadershipConfirmations(ReadBarrier barrier, Executor owner) {
        this.barrier = barrier;
        this.owner = owner;
    }

    /** @param next receives whether the read index succeeded; always called, and never from within this call */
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
            requestReadIndex(); // later callers need what was committed after this read index began
        }
        askedFor.forEach(next -> next.accept(leads));
    }
}
