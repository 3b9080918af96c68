package io.github.raftns.namesrv.request.health;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reports a thread as stalled while the task submitted to it has not run. One task is in flight at a time. */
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
