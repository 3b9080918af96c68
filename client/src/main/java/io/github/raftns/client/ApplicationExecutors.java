package io.github.raftns.client;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the executors on which one client runs the application's code, which may block. Each task gets a virtual
 * thread, so no number of blocked tasks delays another. No executor given out here rejects a task. Any thread.
 */
final class ApplicationExecutors {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationExecutors.class);

    private static final String CALLBACK_THREADS = "raftns-client-callback";

    /** The default of {@link ClientOptions#callbacks}, which stands for the threads of the client that gets it. */
    static final Executor DEFAULT =
            task -> Thread.ofVirtual().name(CALLBACK_THREADS).start(task);

    /** How long closing waits for the listeners, and then for the callbacks, before it interrupts them. */
    private static final Duration CLOSE_WAIT = Duration.ofMillis(500);

    private final TaskThreads listenerThreads = new TaskThreads("raftns-client-listener");
    private final TaskThreads callbackThreads = new TaskThreads(CALLBACK_THREADS);
    private final Executor configured;
    private volatile boolean closed;

    /** @param configured see {@link ClientOptions#callbacks} */
    ApplicationExecutors(Executor configured) {
        this.configured = configured;
    }

    /** Runs route listeners, cluster listeners and a custom address source. It starts no task after {@link #close}. */
    Executor listeners() {
        return task -> listenerThreads.execute(() -> {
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
        return configuredOr(callbackThreads);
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
        listenerThreads.awaitOthers(CLOSE_WAIT);
        closed = true;
        listenerThreads.interruptOthers();
        callbackThreads.awaitOthers(CLOSE_WAIT);
        callbackThreads.interruptOthers();
    }

    /**
     * Starts a virtual thread for each task, and knows those that run. The JDK's executor of this kind does not fit,
     * because a task may close the client: it would wait for itself and interrupt itself, and later tasks would be
     * rejected.
     */
    static final class TaskThreads implements Executor {
        private final ThreadFactory factory;

        /** That of the thread that starts the client, since a task would inherit that of whoever submits it. */
        private final ClassLoader contextLoader = Thread.currentThread().getContextClassLoader();

        private final Set<Thread> running = ConcurrentHashMap.newKeySet();
        private final Lock lock = new ReentrantLock();
        private final Condition taskEnded = lock.newCondition();

        TaskThreads(String name) {
            factory = Thread.ofVirtual().name(name + "-", 1).factory();
        }

        @Override
        public void execute(Runnable task) {
            Thread thread = factory.newThread(() -> run(task));
            thread.setContextClassLoader(contextLoader);
            running.add(thread);
            thread.start();
        }

        @SuppressWarnings("IllegalCatch") // the task is the application's
        private void run(Runnable task) {
            try {
                task.run();
            } catch (Throwable fault) {
                LOG.error("event=listener-failed listener={}", task, fault);
            } finally {
                lock.lock();
                try {
                    running.remove(Thread.currentThread());
                    taskEnded.signalAll();
                } finally {
                    lock.unlock();
                }
            }
        }

        /** Waits until all tasks but the caller's own have ended, or the time is up, or the caller is interrupted. */
        void awaitOthers(Duration timeout) {
            lock.lock();
            try {
                long nanos = timeout.toNanos();
                while (nanos > 0 && others().findAny().isPresent()) {
                    nanos = taskEnded.awaitNanos(nanos);
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            } finally {
                lock.unlock();
            }
        }

        void interruptOthers() {
            others().forEach(Thread::interrupt);
        }

        private Stream<Thread> others() {
            return running.stream().filter(thread -> !thread.equals(Thread.currentThread()));
        }
    }
}
