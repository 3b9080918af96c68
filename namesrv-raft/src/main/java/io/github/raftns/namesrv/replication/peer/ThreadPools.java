package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.rpc.time.ThreadPool;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;

/** Creates the thread pools that replication uses besides JRaft's own. Any thread. */
public final class ThreadPools {
    private ThreadPools() {}

    /**
     * Returns one thread that runs tasks in order. Its queue is unbounded, because the limits on proposals, forwards
     * and waiters already bound what can be submitted. After shutdown a task runs on the caller, so no outcome is
     * dropped.
     */
    public static ExecutorService completing(String name) {
        ThreadPool pool = ThreadPool.started(1, new LinkedBlockingQueue<>(), DaemonThreads.numbered(name));
        pool.setRejectedExecutionHandler((task, ended) -> task.run());
        return pool;
    }

    /** Returns a pool with a bounded queue, which rejects a task when the queue is full. */
    public static ExecutorService bounded(String name, int threads, int queued) {
        return ThreadPool.started(threads, new ArrayBlockingQueue<>(queued), DaemonThreads.numbered(name));
    }

    /** Returns a pool without a queue, which rejects a task when all threads are busy. It keeps one idle thread. */
    public static ExecutorService direct(String name, int threads) {
        return new ThreadPool(1, threads, new SynchronousQueue<>(), DaemonThreads.numbered(name));
    }
}
