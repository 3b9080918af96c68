package io.github.raftns.namesrv.replication.apply;

import io.github.raftns.namesrv.state.machine.AppliedBatch;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.store.Reads;
import io.github.raftns.store.StoreSnapshot;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Publishes an applied batch in the required order: to the listener (which builds the route view), the digest history,
 * the callers that wait for an index, the followers, and last the proposers. The apply thread calls it, and outcomes
 * are completed on the completion thread.
 */
public final class ApplyPublisher {
    private final StateListener listener;
    private final DigestHistory digests;
    private final AppliedIndexes indexes;
    private final Runnable notifyFollowers;
    private final Executor completion;

    /** @param notifyFollowers runs after each batch, and must not block */
    public ApplyPublisher(
            StateListener listener,
            DigestHistory digests,
            AppliedIndexes indexes,
            Runnable notifyFollowers,
            Executor completion) {
        this.listener = listener;
        this.digests = digests;
        this.indexes = indexes;
        this.notifyFollowers = notifyFollowers;
        this.completion = completion;
    }

    /** A proposal of this node and the outcome of its entry. */
    record ProposalResult(Proposal proposal, Outcome outcome) {}

    public void reset(AppliedPoint point, Reads rows) {
        listener.reset(point, rows);
        digests.restart(point);
        indexes.advance(point.index());
    }

    /**
     * @param compared a snapshot of the state for the listener if the batch ends with a {@code CompareState}, else null
     */
    void applied(AppliedBatch batch, StoreSnapshot compared) {
        listener.applied(batch.applied(), batch.changes());
        batch.events().forEach(listener::recorded);
        if (compared != null) {
            listener.compared(batch.applied(), compared);
        }
        digests.add(batch.digests());
        indexes.advance(batch.applied().index());
        notifyFollowers.run();
    }

    void complete(List<ProposalResult> results) {
        if (!results.isEmpty()) {
            completion.execute(() -> results.forEach(result -> result.proposal().end(result.outcome())));
        }
    }

    void completeAsUnknown(List<ProposalResult> results, String why) {
        complete(results.stream()
                .map(result -> new ProposalResult(result.proposal(), new Outcome.Unknown(why)))
                .toList());
    }
}
