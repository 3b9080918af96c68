package io.github.raftns.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CallbackDispatcherTest {
    static Stream<Executor> refusing() {
        return Stream.of(
                task -> {
                    throw new RejectedExecutionException("full");
                },
                task -> {
                    throw new OutOfMemoryError("no more threads");
                });
    }

    /** It serves the connections: a dependent that waits for another answer would wait for ever. */
    @ParameterizedTest
    @MethodSource("refusing")
    void anExecutorThatRefusesDoesNotMakeTheClientsThreadRunWhatIsTheUsers(Executor executor) {
        CompletableFuture<String> result = new CompletableFuture<>();
        CompletableFuture<Thread> ranBy =
                CallbackDispatcher.on(executor, result).thenApply(value -> Thread.currentThread());

        result.complete("an answer");

        assertThat(ranBy.join().getName()).startsWith("ForkJoinPool.commonPool");
    }
}
