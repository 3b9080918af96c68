package io.github.raftns.client.call;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;

/**
 * Delivers results on the application's executor, so that application code never blocks a thread of the client. Any
 * thread.
 */
public final class CallbackDispatcher {
    private CallbackDispatcher() {}

    /** The same result, completed on the executor, or on the common pool if the executor rejects the task. */
    @SuppressWarnings("FutureReturnValueIgnored") // its outcome goes to the user's
    public static <T> CompletableFuture<T> on(Executor executor, CompletableFuture<T> result) {
        CompletableFuture<T> theirs = new CompletableFuture<>();
        result.whenComplete((value, fault) -> {
            Runnable end = () -> {
                if (fault == null) {
                    theirs.complete(value);
                } else {
                    theirs.completeExceptionally(fault);
                }
            };
            run(executor, end);
        });
        return theirs;
    }

    /** On the executor, or on the common pool if the executor rejects the task. */
    @SuppressWarnings("IllegalCatch") // the executor is the user's, and its faults too
    public static void run(Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (Throwable refused) {
            // never here: what depends on it may wait for another answer, which only this thread could read
            ForkJoinPool.commonPool().execute(task);
        }
    }

    /** Cancelling the one cancels the other. */
    @SuppressWarnings("FutureReturnValueIgnored") // there is no outcome but the cancelling
    public static void cancelWith(CompletableFuture<?> given, CompletableFuture<?> source) {
        given.whenComplete((value, fault) -> {
            if (given.isCancelled()) {
                source.cancel(false);
            }
        });
    }
}
