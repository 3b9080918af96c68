package io.github.raftns.rpc.time;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Makes named daemon threads, which never keep the JVM from exiting. Any thread. */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Returns a factory for an executor with one thread. */
    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Runs a task on a new thread, or on this one if the process may start no more. */
    public static void startOrRun(String name, Runnable task) {
        try {
            named(name).newThread(task).start();
        } catch (OutOfMemoryError noThread) {
            task.run();
        }
    }

    /** Runs a task that may block as {@link #startOrRun} does, and waits for it at most this long. */
    public static void runAndWait(String name, Duration waitMax, Runnable task) {
        CompletableFuture.runAsync(task, started -> startOrRun(name, started))
                .completeOnTimeout(null, waitMax.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    /** Returns a factory for a pool, which names its threads {@code name-1}, {@code name-2} and so on. */
    public static ThreadFactory numbered(String name) {
        AtomicInteger count = new AtomicInteger();
        return task -> named(name + "-" + count.incrementAndGet()).newThread(task);
    }
}
