package io.github.raftns.rpc.time;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Extends the JDK's pool so that it keeps working when the process may start no more threads. The JDK's pool then
 * throws {@link OutOfMemoryError} from {@code execute}, even if it has idle threads. This pool queues the task for its
 * existing threads, or rejects it as if it were full. Thread-safe.
 */
public final class ThreadPool extends ThreadPoolExecutor {
    private static final long IDLE_SECONDS = 60;

    public ThreadPool(int coreThreads, int threadsMax, BlockingQueue<Runnable> queue, ThreadFactory factory) {
        super(coreThreads, threadsMax, IDLE_SECONDS, TimeUnit.SECONDS, queue, factory);
    }

    /** Returns a pool of up to so many threads, which it keeps. The first starts now, so the pool is never without one. */
    public static ThreadPool started(int threads, BlockingQueue<Runnable> queue, ThreadFactory factory) {
        ThreadPool pool = new ThreadPool(threads, threads, queue, factory);
        pool.prestartCoreThread();
        return pool;
    }

    @Override
    public void execute(Runnable task) {
        try {
            super.execute(task);
        } catch (OutOfMemoryError noThread) {
            if (getPoolSize() == 0 || !getQueue().offer(task)) {
                throw new RejectedExecutionException("no thread can be started; check the limit on threads", noThread);
            }
        }
    }
}
