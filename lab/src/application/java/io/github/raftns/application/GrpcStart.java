package io.github.raftns.application;

import java.util.concurrent.Callable;

/** Starts a gRPC client. */
final class GrpcStart {
    private static final int STARTS_MAX = 10;

    private GrpcStart() {}

    /** A client gives its first requests three seconds, which a loaded machine may need. */
    static <T> T withRetries(Callable<T> start) throws Exception {
        for (int attempt = 1; attempt < STARTS_MAX; attempt++) {
            try {
                return start.call();
            } catch (IllegalStateException failed) {
                failed.printStackTrace();
            }
        }
        return start.call();
    }
}
