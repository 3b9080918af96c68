package io.github.raftns.client;

import io.github.raftns.client.api.ClusterListener;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers events to one {@link ClusterListener} on an executor, in order and one at a time. A listener that falls
 * {@link #EVENTS_MAX} events behind loses the oldest. Any thread.
 */
final class ClusterEventQueue {
    static final int EVENTS_MAX = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(NameServerClient.class);

    private final ClusterListener listener;
    private final Executor executor;

    // guarded by this
    private final Queue<Consumer<ClusterListener>> events = new ArrayDeque<>();
    private boolean delivering;
    private int dropped; // since the last delivery

    ClusterEventQueue(ClusterListener listener, Executor executor) {
        this.listener = listener;
        this.executor = executor;
    }

    /** Queues an event and returns at once. */
    synchronized void add(Consumer<ClusterListener> event) {
        if (events.size() == EVENTS_MAX) {
            events.remove();
            dropped++;
        }
        events.add(event);
        if (!delivering) {
            scheduleNext();
        }
    }

    /** Each event is a task of its own, so that deliveries end when the executor is closed. */
    private synchronized void scheduleNext() {
        delivering = !events.isEmpty();
        if (delivering) {
            executor.execute(this::deliver);
        }
    }

    @SuppressWarnings("IllegalCatch") // the listener is the application's
    private void deliver() {
        Consumer<ClusterListener> event;
        int missed;
        synchronized (this) {
            event = events.remove();
            missed = dropped;
            dropped = 0;
        }
        try {
            if (missed > 0) {
                LOG.warn("the cluster listener {} was too slow, and has missed {} events", listener, missed);
            }
            event.accept(listener);
        } catch (Throwable fault) {
            LOG.error("event=listener-failed listener={}", listener, fault);
        } finally {
            scheduleNext();
        }
    }
}
