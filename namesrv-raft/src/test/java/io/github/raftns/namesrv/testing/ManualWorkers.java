package io.github.raftns.namesrv.testing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Fakes a worker pool that runs each task at once on the caller's thread, unless the test has it queue or reject tasks.
 * For one thread.
 */
public final class ManualWorkers implements Executor {
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private boolean paused;
    private boolean full;

    public void pause() {
        paused = true;
    }

    public void resume() {
        paused = false;
        for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
            next.run();
        }
    }

    /** Returns the number of waiting tasks. */
    public int waiting() {
        return waiting.size();
    }

    /** Runs the first of the waiting tasks; what it adds waits behind the others. */
    public void step() {
        waiting.remove().run();
    }

    /** Whether tasks are refused. */
    public void full(boolean now) {
        full = now;
    }

    @Override
    public void execute(Runnable task) {
        if (full) {
            throw new RejectedExecutionException("full");
        }
        if (paused) {
            waiting.add(task);
        } else {
            task.run();
        }
    }
}
