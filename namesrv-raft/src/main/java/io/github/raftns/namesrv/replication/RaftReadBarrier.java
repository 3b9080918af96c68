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
 * Reads that wait: for an index, or for what was committed when they came (ReadIndex, confirmed by a majority; never by
 * a lease, which a suspended machine would break). Any thread.
 */
final class RaftReadBarrier implements ReadBarrier {
    private static final byte[] NO_CONTEXT = new byte[0];
    private static final Duration QUESTION = Duration.ofSeconds(1);
    /** JRaft's own timer for these wakes a thread each millisecond for ever. */
    private static final int NO_TIMER = -1;

    private final LiveNode node;
    private final AppliedIndexes applied;
    private final Executor completion;
    private final Timers timers;
    /** How many came since the question that is under way was asked, that one's asker included; 0 when none is. */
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
                hurry();
            }
            return passed;
        }
        return policy instanceof ReadPolicy.Linearizable ? readIndex(timeout) : CompletableFuture.completedFuture(null);
    }

    /**
     * Has the leader say how far it has committed. A follower else learns that its last entry is committed with the
     * next entry or heartbeat (a tenth of the election timeout), and a single change sent through it would take that
     * long.
     */
    private void hurry() {
        if (waiting.getAndIncrement() == 0) {
            askHowFar();
        }
    }

    private void askHowFar() {
        int askedFor = waiting.get();
        readIndex(QUESTION).whenComplete((none, unanswered) -> {
            if (unanswered != null) {
                waiting.set(0); // no haste without a leader: the next heartbeat tells
            } else if (!waiting.compareAndSet(askedFor, 0)) {
                askHowFar(); // who came meanwhile may wait for what was committed after the question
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
