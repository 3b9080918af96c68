package io.github.raftns.namesrv.health;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Stands still while the task that was handed in has not been run. One task is under way at a time. */
final class ExecutorHealthCheck implements HealthCheck {
    private final Executor thread;
    private final AtomicBoolean waiting = new AtomicBoolean();

    ExecutorHealthCheck(Executor thread) {
        this.thread = thread;
    }

    @Override
    public boolean isStalled() {
        if (waiting.get()) {
            return true;
        }
        waiting.set(true);
        try {
            thread.execute(() -> waiting.set(false));
        } catch (RejectedExecutionException ended) {
            waiting.set(false);
        }
        return false;
    }
}
