package io.github.raftns.rpc.time;

import java.util.concurrent.CompletionException;

/** Reads the failures that the stages of a {@code CompletableFuture} pass on. */
public final class Futures {
    private Futures() {}

    /** Returns why a future failed, without the {@link CompletionException} that a dependent stage wraps around it. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
