package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Queues messages until there is a connection to their peer. One connection attempt serves all messages for the same
 * peer, since thousands may wait while a leader is dead.
 */
final class ConnectionQueue {
    /**
     * A waiting message. It is called once: {@code connected} on one of the queue's threads, {@code unreachable} on
     * any.
     */
    interface Waiter {
        void connected();

        void unreachable();
    }

    @FunctionalInterface
    public interface Connector {
        /** Whether there is a connection; tries to make one where there is none, and may block. */
        boolean connect(Endpoint peer);
    }

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private static final class Entry {
        private final Waiter waiter;
        private long pollsLeft;

        Entry(Waiter waiter, long pollsLeft) {
            this.waiter = waiter;
            this.pollsLeft = pollsLeft;
        }

        /** Counts a failed attempt, and returns whether it was the last one. */
        boolean countPoll() {
            pollsLeft--;
            return pollsLeft <= 0;
        }
    }

    private final Connector connector;
    private final Executor threads;
    private final Timers timers;
    private final long pollsMax;
    private final Map<Endpoint, List<Entry>> waiting = new HashMap<>(); // guarded by itself

    /**
     * @param threads may refuse work
     * @param timeout how long a message waits for a connection
     */
    ConnectionQueue(Connector connector, Executor threads, Timers timers, Duration timeout) {
        this.connector = connector;
        this.threads = threads;
        this.timers = timers;
        this.pollsMax = Math.max(1, timeout.dividedBy(POLL_INTERVAL));
    }

    /** Any thread; when there is a connection, the waiter is called at once. */
    void await(Endpoint peer, Waiter waiter) {
        if (isAwaited(peer)) {
            enter(peer, waiter);
            return;
        }
        run(
                () -> {
                    if (connector.connect(peer)) {
                        waiter.connected();
                    } else {
                        enter(peer, waiter);
                    }
                },
                waiter::unreachable);
    }

    private void run(Runnable task, Runnable otherwise) {
        try {
            threads.execute(task);
        } catch (RejectedExecutionException busy) {
            otherwise.run();
        }
    }

    private void enter(Endpoint peer, Waiter waiter) {
        boolean first;
        synchronized (waiting) {
            first = !waiting.containsKey(peer);
            waiting.computeIfAbsent(peer, none -> new ArrayList<>()).add(new Entry(waiter, pollsMax));
        }
        if (first) {
            pollLater(peer);
        }
    }

    private boolean isAwaited(Endpoint peer) {
        synchronized (waiting) {
            return waiting.containsKey(peer);
        }
    }

    private void pollLater(Endpoint peer) {
        timers.after(POLL_INTERVAL, () -> run(() -> poll(peer), () -> onPolled(peer, false)));
    }

    private void poll(Endpoint peer) {
        boolean connected = false;
        try {
            connected = connector.connect(peer);
        } finally {
            onPolled(peer, connected); // otherwise these waiters would never be polled again
        }
    }

    private void onPolled(Endpoint peer, boolean connected) {
        List<Waiter> served = new ArrayList<>();
        boolean awaited;
        synchronized (waiting) {
            List<Entry> queue = waiting.get(peer);
            queue.removeIf(entry -> {
                boolean leaves = connected || entry.countPoll();
                if (leaves) {
                    served.add(entry.waiter);
                }
                return leaves;
            });
            awaited = !queue.isEmpty();
            if (!awaited) {
                waiting.remove(peer);
            }
        }
        for (Waiter waiter : served) {
            if (connected) {
                // each by itself: the connection may be gone again, and block the sender
                run(waiter::connected, waiter::unreachable);
            } else {
                waiter.unreachable();
            }
        }
        if (awaited) {
            pollLater(peer);
        }
    }
}
