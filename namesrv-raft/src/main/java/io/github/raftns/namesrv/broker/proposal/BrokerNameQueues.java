package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.LogIndex;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Keeps one FIFO queue of registrations and unregistrations for each broker name. One of them runs at a time, so each
 * is validated against the result of those before it. Confined to the proposal thread.
 */
final class BrokerNameQueues {
    /**
     * Holds one request's place in its queue.
     *
     * @param left completes when the request has left the queue, whatever its outcome
     */
    record QueuedRequest(LeaderRequest request, LogIndex enteredAt, CompletableFuture<Void> left) {}

    private final Executor thread;
    private final Map<BrokerName, Deque<QueuedRequest>> queues = new HashMap<>();

    BrokerNameQueues(Executor thread) {
        this.thread = thread;
    }

    /**
     * Runs the work behind the earlier requests of the name. The stage completes on the proposal thread.
     *
     * @param enteredAt the leader's applied index when the request arrived
     */
    CompletionStage<Outcome> add(
            BrokerName name, LeaderRequest request, LogIndex enteredAt, Supplier<CompletionStage<Outcome>> work) {
        CompletionStage<Void> turn = afterLast(name, any -> true);
        QueuedRequest entry = new QueuedRequest(request, enteredAt, new CompletableFuture<>());
        Deque<QueuedRequest> queue = queues.computeIfAbsent(name, first -> new ArrayDeque<>(2));
        queue.add(entry);
        return turn.thenCompose(now -> work.get())
                .whenCompleteAsync(
                        (outcome, fault) -> {
                            queue.remove();
                            if (queue.isEmpty()) {
                                queues.remove(name);
                            }
                            entry.left().complete(null);
                        },
                        thread);
    }

    /** Completes on the proposal thread, once the matching requests that are queued now have left. */
    CompletionStage<Void> afterLast(BrokerName name, Predicate<LeaderRequest> matches) {
        return last(name, matches)
                .<CompletionStage<Void>>map(QueuedRequest::left)
                .orElseGet(() -> CompletableFuture.completedStage(null));
    }

    /** Returns the last matching request that is queued or running. */
    Optional<QueuedRequest> last(BrokerName name, Predicate<LeaderRequest> matches) {
        Deque<QueuedRequest> queue = queues.get(name);
        if (queue != null) {
            for (Iterator<QueuedRequest> entries = queue.descendingIterator(); entries.hasNext(); ) {
                QueuedRequest entry = entries.next();
                if (matches.test(entry.request())) {
                    return Optional.of(entry);
                }
            }
        }
        return Optional.empty();
    }
}
