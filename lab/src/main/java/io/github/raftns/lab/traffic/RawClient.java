package io.github.raftns.lab.traffic;

import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;

/**
 * Sends one request to one NameServer over a new {@link RawPeer}, so that no code under test is involved. It is cheap
 * enough to poll with.
 */
public final class RawClient {
    private static final int ROUTE_OF_TOPIC = 105;
    private static final int CLUSTER_INFO = 106;
    /** A version between 4.9.4 and 5.0, with which a client gets routes in standard JSON and no newer feature. */
    private static final int VERSION = 407;

    private RawClient() {}

    public static RawResponse clusterInfo(HostPort nameServer, Duration timeout) throws IOException {
        return ask(nameServer, CLUSTER_INFO, Map.of(), timeout);
    }

    public static RawResponse route(HostPort nameServer, String topic, Duration timeout) throws IOException {
        return ask(nameServer, ROUTE_OF_TOPIC, Map.of("topic", topic), timeout);
    }

    /** @throws IOException when the connection is refused or closed, or no reply comes in time */
    public static RawResponse ask(HostPort nameServer, int code, Map<String, String> fields, Duration timeout)
            throws IOException {
        return ask(nameServer, code, fields, new byte[0], timeout);
    }

    /** The same with a body. */
    public static RawResponse ask(
            HostPort nameServer, int code, Map<String, String> fields, byte[] body, Duration timeout)
            throws IOException {
        return response(askForFrame(nameServer, code, fields, body, timeout));
    }

    public static RawResponse require(HostPort server, int code, Map<String, String> fields) {
        return require(server, code, fields, new byte[0]);
    }

    /**
     * Sends one request to a NameServer or a broker, and waits long enough for a busy machine.
     *
     * @throws IllegalStateException if it does not succeed
     */
    public static RawResponse require(HostPort server, int code, Map<String, String> fields, byte[] body) {
        String request = "request " + code + " with " + fields;
        try {
            RawResponse reply = ask(server, code, fields, body, Duration.ofMinutes(2));
            if (reply.code() != 0) {
                throw new IllegalStateException(server + " refused " + request + ": " + reply.header());
            }
            return reply;
        } catch (IOException failure) {
            throw new IllegalStateException(server + " did not answer " + request, failure);
        }
    }

    /** Returns the broker table of a raftns node. */
    public static RegisteredBrokers brokers(HostPort node, Duration timeout) throws IOException {
        return RegisteredBrokers.parseFrom(askForFrame(node, RequestCode.BROKER_TABLE, Map.of(), new byte[0], timeout)
                .body());
    }

    private static RawFrame askForFrame(
            HostPort nameServer, int code, Map<String, String> fields, byte[] body, Duration timeout)
            throws IOException {
        try (RawPeer peer = RawPeer.connect(nameServer.host(), nameServer.port(), timeout)) {
            peer.send(frame(code, fields, body));
            return peer.readReply();
        }
    }

    /** Encodes a request without a body. */
    public static byte[] frame(int code, Map<String, String> fields) {
        return frame(code, fields, new byte[0]);
    }

    /** Encodes a request with a body. */
    public static byte[] frame(int code, Map<String, String> fields, byte[] body) {
        return frame(code, 1, fields, body);
    }

    /** Encodes a request with this opaque, which its reply will echo. */
    static byte[] frame(int code, int opaque, Map<String, String> fields, byte[] body) {
        return RawFrame.of(RawFrame.JSON, code, VERSION, opaque, 0, fields, body)
                .bytes();
    }

    /** Returns a request without a body, with RocketMQ's binary header. */
    static byte[] binaryFrame(int code, int opaque, Map<String, String> fields) {
        return RawFrame.of(RawFrame.BINARY, code, VERSION, opaque, 0, fields, new byte[0])
                .bytes();
    }

    /** Sends an encoded request on an open connection, and reads the reply. */
    public static RawResponse exchange(Socket socket, byte[] request) throws IOException {
        socket.getOutputStream().write(request);
        return read(socket);
    }

    /** Reads the next reply from a connection. */
    public static RawResponse read(Socket socket) throws IOException {
        return response(RawPeer.wrap(socket).readReply());
    }

    private static RawResponse response(RawFrame reply) {
        return new RawResponse(reply.code(), reply.headerText(), reply.bodyText());
    }
}
