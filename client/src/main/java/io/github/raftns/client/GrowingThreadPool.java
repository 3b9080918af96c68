package io.github.raftns.client;

import io.github.raftns.rpc.time.DaemonThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks that may block, on as many daemon threads as they need up to a limit. Below the limit no task waits for
 * another; at the limit tasks are queued, and none is ever rejected.
 *
 * <p>A plain {@link ThreadPoolExecutor} either queues before it grows or rejects when it cannot. Here one more worker
 * is started whenever a task waits and no worker is starting already, so a burst of short tasks needs few threads.
 *
 * <p>Any thread.
 */
final class GrowingThreadPool implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(GrowingThreadPool.class);

    private static final long THREAD_IDLE_SECONDS = 10;

    private final String name;
    private final int workersMax;
    private final ThreadPoolExecutor threads;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition workerEnded = lock.newCondition();

    // guarded by the lock
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final Set<Thread> workers = new HashSet<>();
    private boolean starting;
    private boolean limitLogged;

    GrowingThreadPool(String name, int workersMax) {
        this.name = name;
        this.workersMax = workersMax;
        this.threads = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                THREAD_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                DaemonThreads.numbered(name));
    }

    @Override
    public void execute(Runnable task) {
        locked(() -> waiting.add(task));
        startWorkerIfNeeded();
    }

    private void startWorkerIfNeeded() {
        boolean start;
        lock.lock();
        try {
            if (waiting.isEmpty() || starting) {
                return;
            }
            start = workers.size() < workersMax;
            if (!start && limitLogged) {
                return;
            }
            starting = start;
            limitLogged |= !start;
        } finally {
            lock.unlock();
        }
        if (start) {
            startWorker();
        } else {
            LOG.warn("all {} {} threads are busy, so further tasks wait; see what blocks them", workersMax, name);
        }
    }

    private void startWorker() {
        try {
            threads.execute(this::work);
        } catch (OutOfMemoryError noThread) {
            locked(() -> starting = false);
            LOG.error("cannot start a {} thread; its task waits for the next one", name, noThread);
        }
    }

    @SuppressWarnings("IllegalCatch") // the tasks are the application's, and a worker must outlive their faults
    private void work() {
        locked(() -> {
            starting = false;
            workers.add(Thread.currentThread());
        });
        for (Runnable task = nextOrEnd(); task != null; task = nextOrEnd()) {
            startWorkerIfNeeded();
            try {
                task.run();
            } catch (Throwable fault) {
                LOG.error("event=listener-failed listener={}", task, fault);
            }
        }
    }

    /** Returns null if no task waits, and the calling thread is then no longer a worker. */
    private Runnable nextOrEnd() {
        lock.lock();
        try {
            Thread.interrupted(); // an interrupt was meant for the former task
            Runnable task = waiting.poll();
            if (task == null) {
                workers.remove(Thread.currentThread());
                limitLogged = false;
                workerEnded.signalAll();
            }
            return task;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until all tasks but the caller's own have ended, or the time is up, or the caller is interrupted. */
    void awaitIdle(Duration timeout) {
        lock.lock();
        try {
            int own = workers.contains(Thread.currentThread()) ? 1 : 0;
            long nanos = timeout.toNanos();
            while (nanos > 0 && (starting || workers.size() > own)) {
                nanos = workerEnded.awaitNanos(nanos);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    /** Interrupts all running tasks but the caller's own. Later tasks still run, but no idle thread is kept. */
    void close() {
        threads.setKeepAliveTime(0, TimeUnit.SECONDS);
        locked(() -> workers.stream()
                .filter(worker -> !worker.equals(Thread.currentThread()))
                .forEach(Thread::interrupt));
    }

    private void locked(Runnable change) {
        lock.lock();
        try {
            change.run();
        } finally {
            lock.unlock();
        }
    }
}
