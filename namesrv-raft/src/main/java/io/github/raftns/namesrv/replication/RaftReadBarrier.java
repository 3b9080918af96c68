package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import io.github.raftns.namesrv.replication.apply.AppliedIndexes;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.ReadNotPossible;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Makes a read wait until this node has applied a given index, or everything that was committed when the read arrived.
 * The latter uses ReadIndex confirmed by a quorum, and never a leader lease, which a suspended machine would break.
 * Thread-safe.
 */
final class RaftReadBarrier implements ReadBarrier {
    private static final byte[] NO_CONTEXT = new byte[0];
    /** Disables JRaft's ReadIndex timeout, whose timer would wake a thread every millisecond for ever. */
    private static final int NO_TIMER = -1;

    private final LiveNode node;
    private final AppliedIndexes applied;
    private final Executor completion;
    private final Timers timers;

    RaftReadBarrier(LiveNode node, AppliedIndexes applied, Executor completion, Timers timers) {
        this.node = node;
        this.applied = applied;
        this.completion = completion;
        this.timers = timers;
    }

    @Override
    public CompletionStage<Void> await(ReadPolicy policy, Duration timeout) {
        if (policy instanceof ReadPolicy.AtLeast atLeast) {
            return applied.await(new LogIndex(Math.max(0, atLeast.index())), timeout);
        }
        return policy instanceof ReadPolicy.Linearizable ? readIndex(timeout) : CompletableFuture.completedFuture(null);
    }

    private CompletionStage<Void> readIndex(Duration timeout) {
        CompletableFuture<Void> passed = new CompletableFuture<>();
        ReadIndexClosure closure = new ReadIndexClosure(NO_TIMER) {
            @Override
            public void run(Status status, long index, byte[] context) {
                completion.execute(() -> end(passed, status));
            }
        };
        if (!node.call(open -> open.readIndex(ReadOnlyOption.ReadOnlySafe, NO_CONTEXT, closure))) {
            passed.completeExceptionally(new ReadNotPossible("the node is closed"));
        }
        Timers.Timer late = timers.after(
                timeout,
                () -> completion.execute(() -> passed.completeExceptionally(
                        new ReadNotPossible("no read index within " + timeout.toMillis() + " ms"))));
        return passed.whenComplete((none, fault) -> late.cancel());
    }

    private static void end(CompletableFuture<Void> passed, Status status) {
        if (status.isOk()) {
            passed.complete(null);
        } else {
            passed.completeExceptionally(new ReadNotPossible("no read index: " + status.getErrorMsg()));
        }
    }
}
