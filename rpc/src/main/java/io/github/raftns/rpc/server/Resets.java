package io.github.raftns.rpc.server;

import io.netty.channel.unix.Errors;
import java.io.IOException;
import java.util.Locale;

/**
 * Distinguishes a connection that the peer's host reset from one that the network lost (no route to the host, or
 * nothing acknowledged for too long). The first says that the process at the other end closed it or is gone; the second
 * says nothing of it. Stateless.
 */
final class Resets {
    private Resets() {}

    static boolean isReset(Throwable failure) {
        if (failure instanceof Errors.NativeIoException told) {
            return told.expectedErr() == Errors.ERRNO_ECONNRESET_NEGATIVE
                    || told.expectedErr() == Errors.ERRNO_EPIPE_NEGATIVE;
        }
        // the platform's own transport has no error numbers; its message comes from the system, in English on most
        String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        return failure instanceof IOException && (message.contains("reset") || message.contains("broken pipe"));
    }
}
