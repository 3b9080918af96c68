package io.github.raftns.e2e.faults;

import io.github.raftns.lab.rocketmq.StockBroker;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Imitates long garbage collections by pausing two brokers alternately for one to five seconds. Only its own thread
 * pauses them.
 */
final class GarbageCollections implements AutoCloseable {
    private static final int SEED = 4;
    private static final long SHORTEST_MILLIS = 1_000;
    private static final long LONGEST_MILLIS = 5_000;
    /** Between two of one broker; it catches up with its beats then. */
    private static final long BETWEEN_MILLIS = 1_500;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ends = lock.newCondition();
    private final Thread thread;
    private volatile boolean over;
    private final AtomicInteger count = new AtomicInteger();
    private volatile long longestMillis;
    private volatile Throwable fault;

    private GarbageCollections(StockBroker[] brokers) {
        Random random = new Random(SEED);
        this.thread = new Thread(() -> run(brokers, random), "collections");
    }

    static GarbageCollections of(StockBroker... brokers) {
        GarbageCollections pauses = new GarbageCollections(brokers);
        pauses.thread.setDaemon(true);
        pauses.thread.start();
        return pauses;
    }

    private void run(StockBroker[] brokers, Random random) {
        try {
            while (!over) {
                StockBroker broker = brokers[count.get() % brokers.length];
                // the longest comes first
                long millis = count.get() < brokers.length
                        ? LONGEST_MILLIS
                        : SHORTEST_MILLIS + random.nextInt((int) (LONGEST_MILLIS - SHORTEST_MILLIS));
                broker.process().pause();
                long begun = System.nanoTime();
                try {
                    sleepFor(millis);
                } finally {
                    broker.process().resume();
                }
                longestMillis = Math.max(longestMillis, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
                count.incrementAndGet();
                sleepFor(BETWEEN_MILLIS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException | AssertionError failure) {
            fault = failure;
        }
    }

    /** For so long, or to the end. */
    private void sleepFor(long millis) throws InterruptedException {
        lock.lock();
        try {
            long left = TimeUnit.MILLISECONDS.toNanos(millis);
            while (!over && left > 0) {
                left = ends.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
    }

    int count() {
        return count.get();
    }

    Duration longest() {
        return Duration.ofMillis(longestMillis);
    }

    /** Returns once both go on; throws what went wrong meanwhile. */
    void end() throws InterruptedException {
        lock.lock();
        try {
            over = true;
            ends.signalAll();
        } finally {
            lock.unlock();
        }
        thread.join();
        if (fault != null) {
            throw new AssertionError("the pauses failed", fault);
        }
    }

    @Override
    public void close() {
        try {
            end();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
