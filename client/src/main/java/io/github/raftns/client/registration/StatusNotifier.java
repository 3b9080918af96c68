package io.github.raftns.client.registration;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the latest status to one listener, one call at a time. A slow listener misses intermediate states and delays
 * nobody else. Any thread.
 */
final class StatusNotifier<T> {
    private static final Logger LOG = LoggerFactory.getLogger(StatusNotifier.class);

    private final Supplier<T> newest;
    private final Consumer<T> listener;
    private final Executor threads;
    private final AtomicInteger pending = new AtomicInteger();

    StatusNotifier(Supplier<T> newest, Consumer<T> listener, Executor threads) {
        this.newest = newest;
        this.listener = listener;
        this.threads = threads;
    }

    /** Schedules a delivery. Each is a task of its own, so that deliveries end when the executor is closed. */
    void signal() {
        if (pending.getAndIncrement() == 0) {
            threads.execute(this::run);
        }
    }

    @SuppressWarnings("IllegalCatch") // the listener is the user's
    private void run() {
        int seen = pending.get();
        try {
            listener.accept(newest.get());
        } catch (Throwable fault) {
            LOG.warn("a listener failed", fault);
        }
        if (pending.addAndGet(-seen) > 0) {
            threads.execute(this::run);
        }
    }
}
