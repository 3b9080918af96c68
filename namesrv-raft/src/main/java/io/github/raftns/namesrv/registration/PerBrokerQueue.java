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
        Queue<CompletableFuture<Void>> line = queues.computeIfAbsent(broker, first -> new ArrayDeque<>());
        if (line.size() > waitingMax) {
            return Optional.empty();
        }
        CompletableFuture<Void> turn =
                line.isEmpty() ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
        line.add(turn);
        return Optional.of(turn);
    }

    void leave(BrokerSender broker, CompletableFuture<Void> turn) {
        CompletableFuture<Void> next;
        synchronized (this) {
            Queue<CompletableFuture<Void>> line = queues.get(broker);
            line.removeIf(place -> place == turn);
            next = line.peek();
            if (next == null) {
                queues.remove(broker);
                return;
            }
        }
        next.complete(null);
    }
}
