package io.github.raftns.namesrv.replication.apply;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.github.raftns.namesrv.state.outcome.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Returns the outcome of a proposed command to its proposer. It does not carry the command: this node decodes that from
 * the log entry, like every other node. JRaft hands the proposal back either with the committed entry or with an error
 * status. The proposer's deadline may complete the outcome earlier, but only JRaft ends the proposal.
 */
public final class Proposal implements Closure {
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final AtomicBoolean ended = new AtomicBoolean();
    private final Executor completion;
    private final Runnable onEnd;
    private final Supplier<String> leader;

    /**
     * @param onEnd run once, when JRaft no longer holds the command
     * @param leader id of the node that is believed to lead, empty for none
     */
    public Proposal(Executor completion, Runnable onEnd, Supplier<String> leader) {
        this.completion = completion;
        this.onEnd = onEnd;
        this.leader = leader;
    }

    public CompletableFuture<Outcome> outcome() {
        return outcome;
    }

    /** Called on the completion thread, once the view includes the entry or the proposal has failed here. */
    void end(Outcome result) {
        if (ended.compareAndSet(false, true)) {
            onEnd.run();
        }
        outcome.complete(result);
    }

    /** Ends a proposal that was never given to JRaft, because the node is closed or the deadline has passed. */
    public void reject() {
        completion.execute(() -> end(new Outcome.NotLeader("")));
    }

    /** Called by JRaft when the command was not proposed, or its outcome is unknown. */
    @Override
    public void run(Status status) {
        Outcome result = outcomeOf(status);
        completion.execute(() -> end(result));
    }

    /** Called when the proposer's deadline has passed while JRaft still holds the command. */
    public void expire() {
        completion.execute(() -> outcome.complete(new Outcome.Unknown("proposed, not applied in time")));
    }

    /**
     * JRaft uses the same error code for a rejected command and for one that was appended and may still commit. So the
     * definite rejections are recognised by their text, and everything else is unknown.
     */
    private Outcome outcomeOf(Status status) {
        String text = String.valueOf(status.getErrorMsg());
        if (status.getRaftError() == RaftError.EPERM
                && (text.equals("Is not leader.") || text.startsWith("expected_term="))) {
            return new Outcome.NotLeader(leader.get());
        }
        if (status.getRaftError() == RaftError.EBUSY) {
            return text.startsWith("Is transferring")
                    ? new Outcome.NotLeader(leader.get())
                    : new Outcome.Overloaded("the log's queue");
        }
        if (status.getRaftError() == RaftError.ENODESHUTDOWN && text.equals("Node is shutting down.")) {
            return new Outcome.NotLeader(leader.get());
        }
        return new Outcome.Unknown(text);
    }
}
