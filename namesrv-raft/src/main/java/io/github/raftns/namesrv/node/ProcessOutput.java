package io.github.raftns.namesrv.node;

import io.github.raftns.rpc.time.DaemonThreads;
import java.io.PrintStream;
import java.time.Duration;

/** Prints lines with a timeout, so that a full pipe blocks neither the start nor the exit of a node. */
final class ProcessOutput {
    private static final Duration PRINT_WAIT_MAX = Duration.ofSeconds(2);

    private ProcessOutput() {}

    /** Waits up to two seconds for the line to be written. After that, the write goes on in the background. */
    static void print(PrintStream stream, String line) {
        DaemonThreads.runAndWait("raftns-print", PRINT_WAIT_MAX, () -> stream.println(line));
    }
}
