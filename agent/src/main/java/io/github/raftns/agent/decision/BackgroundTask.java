package io.github.raftns.agent.decision;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Runs one kind of blocking work at a time on a worker, and pauses after a failure. The work may use the state of its
 * owner, which must leave that state alone until {@link #isIdle} is true again.
 */
final class BackgroundTask {
    private static final Duration BACKOFF = Duration.ofSeconds(1);

    private final Executor workers;
    private final Deadline backoff;
    private CompletableFuture<Void> finished = CompletableFuture.completedFuture(null);

    /** @param workers must log what the work throws */
    BackgroundTask(Executor workers, LongSupplier nanoClock) {
        this.workers = workers;
        this.backoff = new Deadline(nanoClock);
    }

    boolean isIdle() {
        return finished.isDone() && backoff.hasPassed();
    }

    void run(Runnable work) {
        start(() -> {
            work.run();
            return true;
        });
    }

    /** @param work returns whether it succeeded */
    void start(BooleanSupplier work) {
        CompletableFuture<Void> run = new CompletableFuture<>();
        workers.execute(() -> {
            boolean succeeded = false;
            try {
                succeeded = work.getAsBoolean();
            } finally {
                backoff.reset(succeeded ? Duration.ZERO : BACKOFF);
                run.complete(null);
            }
        });
        finished = run; // set last, because a JVM that is out of threads rejects the work
    }
}
