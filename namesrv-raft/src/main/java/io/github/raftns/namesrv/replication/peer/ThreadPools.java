package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.rpc.time.DaemonThreads;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates the thread pools that replication uses besides JRaft's own. Any thread. */
public final class ThreadPools {
    private static final long IDLE_SECONDS = 60;

    private ThreadPools() {}

    /**
     * Returns one thread that runs tasks in order. Its queue is unbounded, because the limits on proposals, forwards
     * and waiters already bound what can be submitted. After shutdown a task runs on the caller, so no outcome is
     * dropped.
     */
    public static ExecutorService completing(String name) {
        return new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.numbered(name),
                (task, ended) -> task.run());
    }

    /** Some threads and a bounded queue; rejects what exceeds it. */
    public static ExecutorService bounded(String name, int threads, int queued) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(queued),
                DaemonThreads.numbered(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Some threads and no queue: what no thread is free for is rejected. */
    static ExecutorService direct(String name, int threads) {
        return new ThreadPoolExecutor(
                0, threads, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), DaemonThreads.numbered(name));
    }
}
