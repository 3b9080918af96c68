package io.github.raftns.namesrv.it;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.codec.FrameParser;
import io.github.raftns.rpc.codec.ResponseDecoder;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.JsonFrame;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Imitates the connection of a stock broker, with one request in flight. It writes requests itself, because tests need
 * brokers of several releases and the project's client speaks as one. It answers the node's probes only while it waits
 * for a reply.
 */
final class StockConnection implements AutoCloseable {
    /** Longer than any node takes to answer or to give a request up. */
    private static final int ANSWER_MILLIS = 15_000;

    private final Socket socket = new Socket();
    private final DataInputStream input;
    private int opaque;

    /** @throws IOException when nobody listens there */
    StockConnection(HostPort node) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(ANSWER_MILLIS);
        socket.connect(new InetSocketAddress(node.host(), node.port()), ANSWER_MILLIS);
        input = new DataInputStream(socket.getInputStream());
    }

    /**
     * @param version ordinal of the release that asks
     * @throws IOException when the node closed the connection instead, or is silent
     */
    synchronized IncomingResponse ask(int code, int version, SortedMap<String, String> fields, byte[] body)
            throws IOException {
        byte[] request = JsonFrame.of(header(code, version, ++opaque, fields), body);
        OutputStream output = socket.getOutputStream();
        output.write(request);
        output.flush();
        Frame frame = read();
        while (!frame.header().isResponse()) {
            output.write(JsonFrame.notSupported(frame.header().opaque())); // a node takes those who are silent for gone
            frame = read();
        }
        return ResponseDecoder.response(frame);
    }

    /**
     * Whether the node ends the connection, waited for, without another answer; false when it stays silent. Questions
     * of its own are none.
     */
    synchronized boolean readsEnd() throws IOException {
        try {
            while (!read().header().isResponse()) {
                // the next one
            }
            return false;
        } catch (EOFException end) {
            return true;
        } catch (SocketTimeoutException silent) {
            return false;
        }
    }

    private Frame read() throws IOException {
        byte[] bytes = new byte[input.readInt()];
        input.readFully(bytes);
        try {
            return new FrameParser(FrameLimits.defaults()).parse(Unpooled.wrappedBuffer(bytes));
        } catch (FrameException unreadable) {
            throw new IOException("what the node sent is no frame", unreadable);
        }
    }

    private static String header(int code, int version, int opaque, Map<String, String> fields) {
        String members = fields.entrySet().stream()
                .map(field -> '"' + field.getKey() + "\":\"" + field.getValue() + '"')
                .collect(Collectors.joining(","));
        return "{\"code\":" + code + ",\"extFields\":{" + members + "},\"flag\":0,\"language\":\"JAVA\",\"opaque\":"
                + opaque + ",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":" + version + '}';
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException alreadyGone) {
            throw new IllegalStateException("a socket that cannot be closed", alreadyGone);
        }
    }
}
