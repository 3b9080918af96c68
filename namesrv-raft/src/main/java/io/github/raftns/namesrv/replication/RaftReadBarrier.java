package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import io.github.raftns.namesrv.read.ReadBarrier;
import io.github.raftns.namesrv.read.ReadNotPossible;
import io.github.raftns.namesrv.read.ReadPolicy;
import io.github.raftns.namesrv.replication.apply.AppliedIndexes;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Makes a read wait until this node has applied a given index, or everything that was committed when the read arrived.
 * The latter uses ReadIndex confirmed by a quorum, and never a leader lease, which a suspended machine would break.
 * Thread-safe.
 */
final class RaftReadBarrier implements ReadBarrier {
    private static final byte[] NO_CONTEXT = new byte[0];
    private static final Duration COMMIT_INDEX_TIMEOUT = Duration.ofSeconds(1);
    /** JRaft's own timer for these wakes a thread each millisecond for ever. */
    private static final int NO_TIMER = -1;

    private final LiveNode node;
    private final AppliedIndexes applied;
    private final Executor completion;
    private final Timers timers;
    /** The number of readers since the ReadIndex in flight was sent, including its sender; 0 if none is in flight. */
    private final AtomicInteger waiting = new AtomicInteger();

    RaftReadBarrier(LiveNode node, AppliedIndexes applied, Executor completion, Timers timers) {
        this.node = node;
        this.applied = applied;
        this.completion = completion;
        this.timers = timers;
    }

    @Override
    public CompletionStage<Void> await(ReadPolicy policy, Duration timeout) {
        if (policy instanceof ReadPolicy.AtLeast atLeast) {
            CompletionStage<Void> passed = applied.await(new LogIndex(Math.max(0, atLeast.index())), timeout);
            if (atLeast.index() > applied.applied().value()) {
                refreshCommitIndex();
            }
            return passed;
        }
        return policy instanceof ReadPolicy.Linearizable ? readIndex(timeout) : CompletableFuture.completedFuture(null);
    }

    /**
     * Asks the leader for its commit index. Otherwise a follower learns that its last entry is committed only with the
     * next entry or heartbeat (a tenth of the election timeout), and a single write through it would take that long.
     */
    private void refreshCommitIndex() {
        if (waiting.getAndIncrement() == 0) {
            requestCommitIndex();
        }
    }

    private void requestCommitIndex() {
        int askedFor = waiting.get();
        readIndex(COMMIT_INDEX_TIMEOUT).whenComplete((none, unanswered) -> {
            if (unanswered != null) {
                waiting.set(0); // no leader answered: the next heartbeat brings the commit index
            } else if (!waiting.compareAndSet(askedFor, 0)) {
                requestCommitIndex(); // later readers may wait for an entry that was committed after that request
            }
        });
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
