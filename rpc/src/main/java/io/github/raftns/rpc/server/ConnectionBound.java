package io.github.raftns.rpc.server;

import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Says how many connections a server may have now, and what its warnings at that bound tell the operator.
 *
 * @param port names the server in the log, such as "the outer port"
 * @param max asked for each new connection, since it may change while the server runs
 * @param advice how to raise the bound
 */
public record ConnectionBound(String port, IntSupplier max, Supplier<String> advice) {
    private static final String CHECK_OPEN_FILES = "check the limit on open files";

    /** Returns a bound that the process's limit on open files sets. */
    public static ConnectionBound byOpenFiles(String port, IntSupplier max) {
        return new ConnectionBound(port, max, () -> CHECK_OPEN_FILES);
    }
}
