package io.github.raftns.namesrv.node;

import io.github.raftns.rpc.time.DaemonThreads;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Prints such that an output which nobody reads stops neither the start nor the exit of a node. */
final class ProcessOutput {
    private static final long PRINT_SECONDS_MAX = 2;

    private ProcessOutput() {}

    /** Returns when the line is written, or after a short time. It is then written once the stream takes it. */
    static void print(PrintStream stream, String line) {
        CompletableFuture.runAsync(() -> stream.println(line), task -> DaemonThreads.startOrRun("raftns-print", task))
                .completeOnTimeout(null, PRINT_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }
}
