package io.github.raftns.namesrv.liveness;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a port whose promise is never to fail, and goes on when it breaks that: what waits for its word must not wait
 * for ever, or a broker could never be judged again. Stateless.
 */
final class GuardedCall {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedCall.class);

    private GuardedCall() {}

    /**
     * @param otherwise the word when there is none
     * @param next hears the word on the owner, exactly once
     */
    static <T> void make(Supplier<CompletionStage<T>> call, T otherwise, Executor owner, Consumer<T> next) {
        CompletableFuture.<Void>completedFuture(null)
                .thenCompose(none -> call.get())
                .minimalCompletionStage()
                .whenComplete((word, fault) -> {
                    if (fault != null) {
                        LOG.error("a port broke its promise never to fail", fault);
                    }
                    // a task of its own: what fails there is the owner's to report
                    owner.execute(() -> next.accept(fault == null ? word : otherwise));
                });
    }
}
