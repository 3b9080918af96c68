package io.github.raftns.rpc.time;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Provides the machine's clocks and one timer thread. No other class reads a clock. */
public final class SystemTime implements MonotonicClock, WallClock, Timers, AutoCloseable {
    /** The monotonic clock, for callers that need no timer. */
    public static final MonotonicClock CLOCK = System::nanoTime;

    private static final Logger LOG = LoggerFactory.getLogger(SystemTime.class);

    private final ScheduledThreadPoolExecutor executor;

    /** @param threadName of the timer thread, a daemon */
    public SystemTime(String threadName) {
        executor = new ScheduledThreadPoolExecutor(1, DaemonThreads.named(threadName));
        executor.setRemoveOnCancelPolicy(true);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long millis() {
        return System.currentTimeMillis();
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        return schedule(() -> executor.schedule(guarded(task), delay.toNanos(), TimeUnit.NANOSECONDS));
    }

    @Override
    public Timer every(Duration delay, Runnable task) {
        return schedule(() ->
                executor.scheduleWithFixedDelay(guarded(task), delay.toNanos(), delay.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Stops the timer thread. No task starts after this, and tasks that are scheduled later are dropped. */
    @Override
    public void close() {
        executor.shutdownNow();
    }

    private interface Scheduling {
        ScheduledFuture<?> schedule();
    }

    private static Timer schedule(Scheduling scheduling) {
        try {
            ScheduledFuture<?> future = scheduling.schedule();
            return () -> future.cancel(false);
        } catch (RejectedExecutionException closed) {
            return () -> {};
        }
    }

    /**
     * Catches all that a task throws, even an {@code Error} or a failure of the logger. Anything that escaped would
     * silently cancel a periodic task for good.
     */
    @SuppressWarnings("IllegalCatch") // nothing may escape to the timer thread
    private static Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (Throwable fault) {
                tell(fault);
            }
        };
    }

    @SuppressWarnings({"IllegalCatch", "EmptyCatch"})
    private static void tell(Throwable fault) {
        try {
            LOG.error("a timer task failed; it stays scheduled", fault);
        } catch (Throwable loggerFailed) {
            // the logger has failed, so the fault cannot be reported
        }
    }
}
