package io.github.raftns.rpc.time;

import java.util.function.Supplier;

/**
 * Runs work that occupies a core for many milliseconds, such as parsing a table of thousands of topics. It has the
 * lowest priority, so that on a busy machine lookups, and collections of garbage that they wait for, come before it.
 * Heeded by a JVM that passes priorities on to the kernel ({@code -XX:ThreadPriorityPolicy=1}). Any thread.
 */
public final class BulkWork {
    private BulkWork() {}

    /** Does it on the calling thread, which has its own priority again afterwards, however the work ends. */
    @SuppressWarnings("ThreadPriorityCheck") // nothing depends on it but waits on a busy machine
    public static <T> T call(Supplier<T> work) {
        Thread thread = Thread.currentThread();
        int own = thread.getPriority();
        thread.setPriority(Thread.MIN_PRIORITY);
        try {
            return work.get();
        } finally {
            thread.setPriority(own);
        }
    }
}
