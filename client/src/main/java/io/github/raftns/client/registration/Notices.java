package io.github.raftns.client.registration;

import io.github.raftns.client.call.CallbackDispatcher;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells one listener how things stand, one call at a time and always the newest: a slow listener misses what was between,
 * and holds up nobody but itself. Any thread.
 */
final class Notices<T> {
    private static final Logger LOG = LoggerFactory.getLogger(Notices.class);

    private final Supplier<T> newest;
    private final Consumer<T> listener;
    private final Executor threads;
    private final AtomicInteger untold = new AtomicInteger();

    Notices(Supplier<T> newest, Consumer<T> listener, Executor threads) {
        this.newest = newest;
        this.listener = listener;
        this.threads = threads;
    }

    /** There is something new, and perhaps nothing else for weeks: whatever the threads do with it, it is told. */
    void tell() {
        if (untold.getAndIncrement() == 0) {
            CallbackDispatcher.run(threads, this::run);
        }
    }

    @SuppressWarnings("IllegalCatch") // the listener is the user's
    private void run() {
        int told;
        do {
            told = untold.get();
            try {
                listener.accept(newest.get());
            } catch (Throwable fault) {
                LOG.warn("a listener failed", fault);
            }
        } while (!untold.compareAndSet(told, 0));
    }
}
