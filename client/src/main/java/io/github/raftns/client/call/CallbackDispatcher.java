package io.github.raftns.client.call;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Delivers results on an executor, so that application code never blocks the event loop or the timer. Any thread.
 */
public final class CallbackDispatcher {
    private CallbackDispatcher() {}

    /** Returns the same result, completed on the executor, which must not reject the task. */
    @SuppressWarnings("FutureReturnValueIgnored") // the outcome goes to the returned future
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
            executor.execute(end);
        });
        return theirs;
    }

    /** Cancels {@code source} when {@code given} is cancelled. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback only cancels, and has no result
    public static void cancelWith(CompletableFuture<?> given, CompletableFuture<?> source) {
        given.whenComplete((value, fault) -> {
            if (given.isCancelled()) {
                source.cancel(false);
            }
        });
    }
}
