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
 * Messages that wait for a connection with their peer. One look serves all who wait for the same one: while a leader is
 * dead there may be thousands, and each look is a try to connect.
 */
final class ConnectionQueue {
    /** Who waits. It is told once: of a connection on one of the threads, else on any. */
    interface Waiter {
        void connected();

        void unreachable();
    }

    @FunctionalInterface
    public interface Connector {
        /** Whether there is a connection; tries to make one where there is none, and may block. */
        boolean connect(Endpoint peer);
    }

    private static final Duration LOOK = Duration.ofMillis(20);

    private static final class Place {
        private final Waiter waiter;
        private long looksLeft;

        Place(Waiter waiter, long looksLeft) {
            this.waiter = waiter;
            this.looksLeft = looksLeft;
        }

        /** Whether that was the last one it waits for. */
        boolean countLook() {
            looksLeft--;
            return looksLeft <= 0;
        }
    }

    private final Connector connector;
    private final Executor threads;
    private final Timers timers;
    private final long looksMax;
    private final Map<Endpoint, List<Place>> places = new HashMap<>(); // guarded by itself

    /**
     * @param threads may refuse work
     * @param patience how long a peer may take to be there
     */
    ConnectionQueue(Connector connector, Executor threads, Timers timers, Duration patience) {
        this.connector = connector;
        this.threads = threads;
        this.timers = timers;
        this.looksMax = Math.max(1, patience.dividedBy(LOOK));
    }

    /** Any thread; when there is a connection, the waiter is told at once. */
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
        synchronized (places) {
            first = !places.containsKey(peer);
            places.computeIfAbsent(peer, none -> new ArrayList<>()).add(new Place(waiter, looksMax));
        }
        if (first) {
            lookLater(peer);
        }
    }

    private boolean isAwaited(Endpoint peer) {
        synchronized (places) {
            return places.containsKey(peer);
        }
    }

    private void lookLater(Endpoint peer) {
        timers.after(LOOK, () -> run(() -> look(peer), () -> looked(peer, false)));
    }

    private void look(Endpoint peer) {
        boolean connected = false;
        try {
            connected = connector.connect(peer);
        } finally {
            looked(peer, connected); // or nobody would look for them ever again
        }
    }

    private void looked(Endpoint peer, boolean connected) {
        List<Waiter> served = new ArrayList<>();
        boolean awaited;
        synchronized (places) {
            List<Place> queue = places.get(peer);
            queue.removeIf(place -> {
                boolean leaves = connected || place.countLook();
                if (leaves) {
                    served.add(place.waiter);
                }
                return leaves;
            });
            awaited = !queue.isEmpty();
            if (!awaited) {
                places.remove(peer);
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
            lookLater(peer);
        }
    }
}
