package io.github.raftns.namesrv.node;

import io.github.raftns.rpc.time.DaemonThreads;
import java.io.PrintStream;
import java.time.Duration;

/** Prints such that an output which nobody reads stops neither the start nor the exit of a node. */
final class ProcessOutput {
    private static final Duration PRINT_WAIT_MAX = Duration.ofSeconds(2);

    private ProcessOutput() {}

    /** Returns when the line is written, or after a short time. It is then written once the stream takes it. */
    static void print(PrintStream stream, String line) {
        DaemonThreads.runAndWait("raftns-print", PRINT_WAIT_MAX, () -> stream.println(line));
    }
}
