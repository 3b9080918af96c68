package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.rpc.server.Peer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps one FIFO queue of requests for each broker, so that what a broker sends to this node takes effect in that
 * order. One request of a broker runs at a time, on the event loop of its connection, and the next one starts when it
 * has {@linkplain QueueEntry#leave left}. Thread-safe.
 *
 * <p>Heartbeats and version queries wait for the broker's earlier requests, and their confirmations on the leader wait
 * for its unregistration. No later request waits for them.
 */
public final class BrokerRequestQueues {
    /** As many requests as one connection may have unanswered. Admission control bounds their memory. */
    static final int LENGTH_MAX = 1_024;

    private final Map<BrokerSender, Deque<QueueEntry>> queues = new HashMap<>(); // guarded by this

    /** Holds one request's place in its broker's queue. */
    final class QueueEntry {
        private final BrokerSender broker;
        private final Peer peer;
        private final boolean isUnregister;
        private final Consumer<QueueEntry> start;
        private volatile boolean waited;
        private volatile boolean unregisterBehind;

        private QueueEntry(BrokerSender broker, Peer peer, boolean isUnregister, Consumer<QueueEntry> start) {
            this.broker = broker;
            this.peer = peer;
            this.isUnregister = isUnregister;
            this.start = start;
        }

        /** Returns whether other requests were ahead of this one. */
        boolean waited() {
            return waited;
        }

        /** Returns whether the broker has since unregistered on the same connection. */
        boolean hasUnregisterBehind() {
            return unregisterBehind;
        }

        /** Ends the request and starts the next one. It may be called from any thread, and more than once. */
        void leave() {
            remove(this).ifPresent(next -> next.peer.execute(next::run));
        }

        private void run() {
            boolean started = false;
            try {
                start.accept(this);
                started = true;
            } finally {
                if (!started) {
                    leave(); // or a fault would block the broker for ever
                }
            }
        }
    }

    synchronized boolean isEmpty(BrokerSender broker) {
        return !queues.containsKey(broker);
    }

    synchronized boolean isFull(BrokerSender broker) {
        Deque<QueueEntry> queue = queues.get(broker);
        return queue != null && queue.size() >= LENGTH_MAX;
    }

    synchronized boolean hasUnregister(BrokerSender broker) {
        Deque<QueueEntry> queue = queues.get(broker);
        return queue != null && queue.stream().anyMatch(entry -> entry.isUnregister);
    }

    /**
     * Queues a request. Call it on the peer's event loop.
     *
     * @param start runs at the head of the queue, which may be at once, and must lead to {@link QueueEntry#leave}
     */
    void add(BrokerSender broker, Peer peer, Consumer<QueueEntry> start) {
        enter(new QueueEntry(broker, peer, false, start));
    }

    /** Queues an unregister as {@link #add} does, and marks the requests of its connection that are ahead of it. */
    void addUnregister(BrokerSender broker, Peer peer, Consumer<QueueEntry> start) {
        enter(new QueueEntry(broker, peer, true, start));
    }

    /** Runs an action behind the broker's earlier requests. Later ones do not wait for what the action begins. */
    void afterEarlierRequests(BrokerSender broker, Peer peer, Runnable action) {
        add(broker, peer, entry -> {
            action.run();
            entry.leave();
        });
    }

    @SuppressWarnings("ReferenceEquality") // each connection has one peer
    private void enter(QueueEntry entry) {
        synchronized (this) {
            Deque<QueueEntry> queue = queues.computeIfAbsent(entry.broker, first -> new ArrayDeque<>(2));
            if (entry.isUnregister) {
                queue.stream()
                        .filter(ahead -> ahead.peer == entry.peer)
                        .forEach(ahead -> ahead.unregisterBehind = true);
            }
            entry.waited = !queue.isEmpty();
            queue.add(entry);
        }
        if (!entry.waited) {
            entry.run();
        }
    }

    private synchronized Optional<QueueEntry> remove(QueueEntry entry) {
        Deque<QueueEntry> queue = queues.get(entry.broker);
        if (queue == null || queue.peek() != entry) {
            return Optional.empty();
        }
        queue.remove();
        if (queue.isEmpty()) {
            queues.remove(entry.broker);
        }
        return Optional.ofNullable(queue.peek());
    }
}
