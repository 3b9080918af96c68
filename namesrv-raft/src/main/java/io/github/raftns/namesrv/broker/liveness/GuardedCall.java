package io.github.raftns.namesrv.broker.liveness;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes an asynchronous call that should never fail, and continues with a fallback if it fails anyway. Otherwise the
 * caller would wait for ever, and a broker could never be evicted again. Stateless.
 */
final class GuardedCall {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedCall.class);

    private GuardedCall() {}

    /**
     * @param otherwise the result if the call fails
     * @param next receives the result on {@code owner}, exactly once
     */
    static <T> void make(Supplier<CompletionStage<T>> call, T otherwise, Executor owner, Consumer<T> next) {
        CompletableFuture.<Void>completedFuture(null)
                .thenCompose(none -> call.get())
                .minimalCompletionStage()
                .whenComplete((result, fault) -> {
                    if (fault != null) {
                        LOG.error(
                                "a liveness call failed with an unexpected exception; continuing without its result",
                                fault);
                    }
                    // Continue in a separate task, so that the executor reports any exception that it throws.
                    owner.execute(() -> next.accept(fault == null ? result : otherwise));
                });
    }
}
