package io.github.raftns.rpc.client;

import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Errors;
import java.net.ConnectException;
import java.util.Optional;

/**
 * Tells a refused connection from one that failed otherwise. Netty throws a {@link ConnectException} for both: its
 * timeout is one, and its native transport makes one of nearly every error, a lack of local ports among them. Any
 * thread.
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
