package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.server.ServerConnection.Resets;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Errors;
import java.io.IOException;
import java.net.SocketException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which failures of a connection count as a reset by the peer. */
class ResetsTest {
    private static final int ETIMEDOUT = -110;
    private static final int EHOSTUNREACH = -113;

    @Test
    void aResetIsRecognizedByTheErrnoOfTheNativeTransport() {
        Assumptions.assumeTrue(Epoll.isAvailable(), "no native transport on this platform");

        assertThat(Resets.isReset(failed(Errors.ERRNO_ECONNRESET_NEGATIVE))).isTrue();
        assertThat(Resets.isReset(failed(Errors.ERRNO_EPIPE_NEGATIVE))).isTrue();
        assertThat(Resets.isReset(failed(ETIMEDOUT))).isFalse();
        assertThat(Resets.isReset(failed(EHOSTUNREACH))).isFalse();
    }

    private static Errors.NativeIoException failed(int error) {
        return new Errors.NativeIoException("read", error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Connection reset", "Connection reset by peer", "Broken pipe"})
    void aResetIsRecognizedByTheMessageOfTheJdksTransport(String words) {
        assertThat(Resets.isReset(new SocketException(words))).isTrue();
        assertThat(Resets.isReset(new IOException(words))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Connection timed out", "No route to host", "Operation timed out"})
    void aNetworkFailureIsNoReset(String words) {
        assertThat(Resets.isReset(new IOException(words))).isFalse();
    }
}
