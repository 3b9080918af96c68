package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.request.BrokerSender;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * A line for each broker: one has its turn, the others wait in the order of their coming. Any thread; a turn is given out
 * by the thread that leaves, outside the lock.
 */
final class PerBrokerQueue {
    private final int waitingMax;
    private final Map<BrokerSender, Queue<CompletableFuture<Void>>> queues = new HashMap<>(); // guarded by this

    /** @param waitingMax behind the first of one line */
    PerBrokerQueue(int waitingMax) {
        this.waitingMax = waitingMax;
    }

    synchronized boolean any(BrokerSender broker) {
        return queues.containsKey(broker);
    }

    /**
     * The newcomer's turn, which is complete at once for the first; whoever cannot wait any longer may complete it.
     * {@link #leave} must follow.
     *
     * @return empty when the line is full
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
