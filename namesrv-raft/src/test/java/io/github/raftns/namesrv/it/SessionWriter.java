package io.github.raftns.namesrv.it;

import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.wire.SessionClose;
import io.github.raftns.rpc.wire.SessionOpened;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sends native writes within a session, to the node and with the sequence number that the test chooses. Each request
 * has its own connection. Thread-safe.
 */
final class SessionWriter {
    private static final int VERSION = 479;
    private static final String NAMESPACE = "NS";

    private final Cluster cluster;
    private final long session;

    private SessionWriter(Cluster cluster, long session) {
        this.cluster = cluster;
        this.session = session;
    }

    static SessionWriter open(Cluster cluster, int node) throws IOException {
        IncomingResponse answer = ask(cluster, node, RequestCode.OPEN_SESSION, new TreeMap<>(), new byte[0]);
        if (!answer.isSuccess()) {
            throw new AssertionError("no session: " + answer);
        }
        return new SessionWriter(
                cluster, SessionOpened.parseFrom(answer.body().buffer()).getSession());
    }

    /** Write number so and so, whose writer knows what became of all before it. */
    IncomingResponse put(int node, long sequence, String key, String value) throws IOException {
        SortedMap<String, String> fields = new TreeMap<>(Map.of("namespace", NAMESPACE, "key", key, "value", value));
        fields.put(ExtensionFields.SESSION, Long.toString(session));
        fields.put(ExtensionFields.SEQUENCE, Long.toString(sequence));
        fields.put(ExtensionFields.LOWEST, Long.toString(sequence));
        return ask(cluster, node, RequestCode.PUT_KV, fields, new byte[0]);
    }

    /** Empty when the node is gone, or does not know what became or will become of it. */
    Optional<IncomingResponse> decided(int node, long sequence, String key, String value) {
        try {
            IncomingResponse answer = put(node, sequence, key, value);
            return switch (answer.code()) {
                case ResponseCode.SYSTEM_BUSY, ResponseCode.NOT_LEADER, ResponseCode.OUTCOME_UNKNOWN ->
                    Optional.empty();
                default -> Optional.of(answer);
            };
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    IncomingResponse close(int node) throws IOException {
        byte[] body = SessionClose.newBuilder().setSession(session).build().toByteArray();
        return ask(cluster, node, RequestCode.CLOSE_SESSION, new TreeMap<>(), body);
    }

    /** What the node shows. */
    static String read(Cluster cluster, int node, String key) throws IOException {
        SortedMap<String, String> fields = new TreeMap<>(Map.of("namespace", NAMESPACE, "key", key));
        return ask(cluster, node, RequestCode.GET_KV, fields, new byte[0])
                .extFields()
                .get("value");
    }

    private static IncomingResponse ask(
            Cluster cluster, int node, int code, SortedMap<String, String> fields, byte[] body) throws IOException {
        fields.put(ExtensionFields.REQUEST, "1");
        try (StockConnection connection =
                new StockConnection(cluster.member(node).remoting())) {
            return connection.ask(code, VERSION, fields, body);
        }
    }
}
