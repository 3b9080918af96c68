package io.github.raftns.bench.scenario;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** Work that blocks, as a run of a load does, and is to go on beside other work. */
@FunctionalInterface
interface Blocking<T> {
    T run() throws InterruptedException;

    /** Starts it; {@code threads} must have one to spare for as long as it takes. An interrupt fails the result. */
    static <T> CompletableFuture<T> on(Executor threads, Blocking<T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.run();
                    } catch (InterruptedException interrupted) {
                        Thread.currentThread().interrupt();
                        throw new CompletionException(interrupted);
                    }
                },
                threads);
    }
}
