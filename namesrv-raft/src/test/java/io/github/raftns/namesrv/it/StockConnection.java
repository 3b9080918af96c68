package io.github.raftns.namesrv.it;

import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.codec.FrameParser;
import io.github.raftns.rpc.codec.ResponseDecoder;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import io.netty.buffer.Unpooled;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.SortedMap;

/**
 * Imitates the connection of a stock broker, with one request in flight. It writes requests itself, because tests need
 * brokers of several releases and the project's client speaks as one. It answers the node's probes only while it waits
 * for a reply.
 */
final class StockConnection implements AutoCloseable {
    /** Longer than any node takes to answer or to give a request up. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final RawPeer peer;
    private int opaque;

    /** @throws IOException when nobody listens there */
    StockConnection(HostPort node) throws IOException {
        peer = RawPeer.connect(node.host(), node.port(), TIMEOUT);
    }

    /**
     * @param version ordinal of the release that asks
     * @throws IOException when the node closed the connection instead, or is silent
     */
    synchronized IncomingResponse ask(int code, int version, SortedMap<String, String> fields, byte[] body)
            throws IOException {
        return decode(peer.ask(RawFrame.of(RawFrame.JSON, code, version, ++opaque, 0, fields, body)));
    }

    /**
     * Whether the node ends the connection, waited for, without another answer; false when it stays silent. Questions
     * of its own are none.
     */
    synchronized boolean readsEnd() throws IOException {
        try {
            while (!peer.read().isReply()) {
                // the next one
            }
            return false;
        } catch (EOFException end) {
            return true;
        } catch (SocketTimeoutException silent) {
            return false;
        }
    }

    static IncomingResponse decode(RawFrame reply) throws IOException {
        try {
            return ResponseDecoder.response(
                    new FrameParser(FrameLimits.defaults()).parse(Unpooled.wrappedBuffer(reply.bytesAfterLength())));
        } catch (FrameException unreadable) {
            throw new IOException("what the node sent is no frame", unreadable);
        }
    }

    @Override
    public void close() {
        peer.close();
    }
}
