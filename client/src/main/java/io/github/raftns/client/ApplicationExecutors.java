package io.github.raftns.client;

import io.github.raftns.rpc.time.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the executors on which one client runs the application's code, which may block. Listeners and the callbacks
 * of futures have separate pools, so that no number of blocked listeners delays a call. No executor given out here
 * rejects a task. Any thread.
 */
final class ApplicationExecutors {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationExecutors.class);

    /** The most threads of each pool that run the application's code at once. */
    static final int THREADS_MAX = 256;

    private static final String CALLBACK_THREADS = "raftns-client-callback";

    /**
     * The default of {@link ClientOptions#callbacks}, which stands for the pools of the client that is started with it.
     * A caller who takes it out of the options gets a new thread for each task.
     */
    static final Executor DEFAULT =
            task -> DaemonThreads.named(CALLBACK_THREADS).newThread(task).start();

    /** How long closing waits for each pool before it interrupts what still runs. */
    private static final Duration CLOSE_WAIT = Duration.ofMillis(500);

    private final GrowingThreadPool listenerPool = new GrowingThreadPool("raftns-client-listener", THREADS_MAX);
    private final GrowingThreadPool callbackPool = new GrowingThreadPool(CALLBACK_THREADS, THREADS_MAX);
    private final Executor configured;
    private volatile boolean closed;

    /** @param configured see {@link ClientOptions#callbacks} */
    ApplicationExecutors(Executor configured) {
        this.configured = configured;
    }

    /** Runs route listeners, cluster listeners and a custom address source. It starts no task after {@link #close}. */
    Executor listeners() {
        return task -> listenerPool.execute(() -> {
            if (!closed) {
                task.run();
            }
        });
    }

    /** Runs the listeners of broker registrations. */
    Executor statusListeners() {
        return configuredOr(listeners());
    }

    /** Completes futures, also those of calls that are made after {@link #close}. */
    Executor callbacks() {
        return configuredOr(callbackPool);
    }

    /** Returns the application's executor if it has named one, with the client's own for the tasks that it rejects. */
    @SuppressWarnings("IllegalCatch") // the application's executor may throw anything
    private Executor configuredOr(Executor own) {
        if (configured.equals(DEFAULT)) {
            return own;
        }
        return task -> {
            AtomicBoolean started = new AtomicBoolean();
            try {
                configured.execute(() -> {
                    started.set(true);
                    task.run();
                });
            } catch (Throwable fault) {
                if (started.get()) { // the executor has run it on this thread
                    LOG.error("event=listener-failed listener={}", task, fault);
                } else {
                    // Not on this thread: the task may wait for another reply, which only this thread could read.
                    own.execute(task);
                }
            }
        };
    }

    /** Lets the last notifications finish, and then interrupts the listeners and callbacks that are still blocked. */
    void close() {
        listenerPool.awaitIdle(CLOSE_WAIT);
        closed = true;
        listenerPool.close();
        callbackPool.awaitIdle(CLOSE_WAIT);
        callbackPool.close();
    }
}
