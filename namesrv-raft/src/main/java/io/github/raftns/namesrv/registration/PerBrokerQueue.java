package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.request.BrokerSender;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * Lets one write per broker proceed at a time, while the others wait in arrival order. Thread-safe. The thread that
 * leaves a queue releases the next write, outside the lock.
 */
final class PerBrokerQueue {
    private final int waitingMax;
    private final Map<BrokerSender, Queue<CompletableFuture<Void>>> queues = new HashMap<>(); // guarded by this

    /** @param waitingMax how many writes of one broker may wait behind the active one */
    PerBrokerQueue(int waitingMax) {
        this.waitingMax = waitingMax;
    }

    synchronized boolean any(BrokerSender broker) {
        return queues.containsKey(broker);
    }

    /**
     * Joins the broker's queue. {@link #leave} must follow.
     *
     * @return a future that completes at the head of the queue, and that a caller who cannot wait longer may complete
     *     itself; empty if the queue is full
     */
    synchronized Optional<CompletableFuture<Void>> enter(BrokerSender broker) {
        Queue<CompletableFuture<Void>> queue = queues.computeIfAbsent(broker, first -> new ArrayDeque<>());
        if (queue.size() > waitingMax) {
            return Optional.empty();
        }
        CompletableFuture<Void> slot =
                queue.isEmpty() ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
        queue.add(slot);
        return Optional.of(slot);
    }

    void leave(BrokerSender broker, CompletableFuture<Void> slot) {
        CompletableFuture<Void> next;
        synchronized (this) {
            Queue<CompletableFuture<Void>> queue = queues.get(broker);
            queue.removeIf(queued -> queued == slot);
            next = queue.peek();
            if (next == null) {
                queues.remove(broker);
                return;
            }
        }
        next.complete(null);
    }
}
