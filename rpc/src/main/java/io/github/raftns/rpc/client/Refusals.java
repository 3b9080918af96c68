package io.github.raftns.rpc.client;

import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Errors;
import java.net.ConnectException;
import java.util.Optional;

/**
 * Distinguishes a refused connection from other connect failures. Netty also throws a {@link ConnectException} for a
 * timeout and, with its native transport, for nearly every error, such as a lack of local ports. Thread-safe.
 */
final class Refusals {
    /** The native transport's message for a refusal, in the language of this machine; empty without that transport. */
    private static final Optional<String> NATIVE_MESSAGE =
            Epoll.isAvailable() ? Optional.of(message(Errors.ERROR_ECONNREFUSED_NEGATIVE)) : Optional.empty();

    private Refusals() {}

    static boolean isRefusal(Throwable failure) {
        return failure instanceof ConnectException
                && !(failure instanceof ConnectTimeoutException)
                && NATIVE_MESSAGE
                        .map(String.valueOf(failure.getMessage())::contains)
                        .orElse(true);
    }

    private static String message(int error) {
        String method = "connect";
        String message = new Errors.NativeIoException(method, error).getMessage();
        return message.substring(message.indexOf(method) + method.length());
    }
}
