package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;

/**
 * Connects one sender to one server, with one request in flight. While it waits it answers the server's probes with
 * "not supported", as brokers do.
 */
final class Line implements AutoCloseable {
    /** Longer than any server takes to answer, or to give a request up. */
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(15);
    /** How long a request waits for its answer before another is sent behind it. */
    private static final Duration HOPE = Duration.ofMillis(500);
    /**
     * How long a reply that is expected may come after the reply to a later request, as from a cold and busy server.
     */
    private static final Duration LATE = Duration.ofSeconds(5);

    /** After the reply to a later request has come, how long an earlier one may still be on its way. */
    private static final Duration OVERTAKEN = Duration.ofMillis(30);

    private final HostPort server;
    private final RawPeer peer;
    private int opaque;

    Line(HostPort server) {
        this.server = server;
        try {
            peer = RawPeer.connect(server.host(), server.port(), WAIT_LIMIT);
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
    }

    /**
     * For servers that answer everything in the end.
     *
     * @throws IllegalStateException when this one does not
     */
    Answer ask(Ask ask) {
        return exchange(() -> {
            int mine = send(ask);
            return await(mine, -1, WAIT_LIMIT)
                    .orElseThrow(() -> new IllegalStateException(server + " is silent about " + ask));
        });
    }

    /**
     * For requests that may stay without an answer: another goes behind it, and when that one is answered the first
     * would have been.
     *
     * @param hopeful first waits a while for an answer
     * @param behind is answered by every server
     */
    Answer ask(Ask ask, boolean hopeful, Ask behind) {
        return exchange(() -> {
            int mine = send(ask);
            Optional<Answer> answer = hopeful ? await(mine, -1, HOPE) : Optional.empty();
            if (answer.isPresent()) {
                return answer.orElseThrow();
            }
            int last = send(behind);
            answer = await(mine, last, WAIT_LIMIT);
            if (answer.isEmpty()) {
                answer = await(mine, -1, hopeful ? LATE : OVERTAKEN);
            } else {
                await(last, -1, WAIT_LIMIT);
            }
            return answer.orElse(Answer.SILENCE);
        });
    }

    private Answer exchange(Exchanging exchanging) {
        try {
            return exchanging.exchange();
        } catch (EOFException | SocketException closed) {
            return Answer.CLOSED;
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    @FunctionalInterface
    private interface Exchanging {
        Answer exchange() throws IOException;
    }

    private int send(Ask ask) throws IOException {
        peer.send(ask.frame(++opaque));
        return opaque;
    }

    /** Empty when the reply did not come in time, or the one to {@code instead} came first. */
    private Optional<Answer> await(int number, int instead, Duration timeout) throws IOException {
        peer.limitReads(timeout);
        try {
            while (true) {
                RawFrame reply = peer.readReply();
                if (reply.opaque() == number) {
                    return Optional.of(Answer.of(reply));
                }
                if (reply.opaque() == instead) {
                    return Optional.empty();
                }
            }
        } catch (SocketTimeoutException nothing) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        peer.close();
    }
}
