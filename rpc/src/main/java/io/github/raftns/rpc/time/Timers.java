package io.github.raftns.rpc.time;

import java.time.Duration;

/** Runs tasks later. Any thread. */
public interface Timers {
    /** Runs the task once after the delay, on the timer thread; it must not block. */
    Timer after(Duration delay, Runnable task);

    /**
     * Runs the task again and again, the delay counted from the end of one run to the start of the next. A task that
     * throws is logged and runs again: no periodic task can die of an exception.
     */
    Timer every(Duration delay, Runnable task);

    /** Cancels a scheduled task. */
    interface Timer {
        /** Prevents further runs. A run that has already started is not interrupted. */
        void cancel();
    }
}
