package io.github.raftns.lab.traffic;

import com.google.protobuf.ByteString;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.BrokerTable;
import io.github.raftns.testkit.JsonFrame;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Sends one request to one NameServer over a new connection, encoding it by hand so that no code under test is
 * involved. Cheap enough to wait with. Field values must need no escaping.
 */
public final class RawClient {
    private static final int ROUTE_OF_TOPIC = 105;
    private static final int CLUSTER_INFO = 106;
    private static final int FRAME_BYTES_MAX = 64 * 1024 * 1024;
    /** Between 4.9.4 and 5.0: asks for nothing newer, and gets routes in standard JSON. */
    private static final int VERSION = 407;

    private static final Pattern REQUEST = Pattern.compile("\"flag\":[02]\\b");
    private static final Pattern OPAQUE = Pattern.compile("\"opaque\":(-?\\d+)");
    private static final Pattern CODE = Pattern.compile("\"code\":(-?\\d+)");

    private RawClient() {}

    public static RawResponse clusterInfo(HostPort nameServer, Duration timeout) throws IOException {
        return ask(nameServer, CLUSTER_INFO, Map.of(), timeout);
    }

    public static RawResponse route(HostPort nameServer, String topic, Duration timeout) throws IOException {
        return ask(nameServer, ROUTE_OF_TOPIC, Map.of("topic", topic), timeout);
    }

    /** @throws IOException when nobody listens, nothing comes in time, or the channel is closed instead */
    public static RawResponse ask(HostPort nameServer, int code, Map<String, String> fields, Duration timeout)
            throws IOException {
        return ask(nameServer, code, fields, new byte[0], timeout);
    }

    /** The same with a body. */
    public static RawResponse ask(
            HostPort nameServer, int code, Map<String, String> fields, byte[] body, Duration timeout)
            throws IOException {
        Frame frame = askForFrame(nameServer, code, fields, body, timeout);
        return new RawResponse(frame.code(), frame.header(), frame.body().toStringUtf8());
    }

    /** What a node of ours knows of brokers. */
    public static BrokerTable brokers(HostPort node, Duration timeout) throws IOException {
        return BrokerTable.parseFrom(askForFrame(node, RequestCode.BROKER_TABLE, Map.of(), new byte[0], timeout)
                .body());
    }

    private record Frame(int code, String header, ByteString body) {}

    private static Frame askForFrame(
            HostPort nameServer, int code, Map<String, String> fields, byte[] body, Duration timeout)
            throws IOException {
        try (Socket socket = new Socket()) {
            int timeoutMillis = Math.toIntExact(timeout.toMillis());
            socket.connect(new InetSocketAddress(nameServer.host(), nameServer.port()), timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            OutputStream out = socket.getOutputStream();
            out.write(frame(code, fields, body));
            out.flush();
            return readFrame(socket);
        }
    }

    /** One request of that code, without a body, as it goes over the wire. */
    public static byte[] frame(int code, Map<String, String> fields) {
        return frame(code, fields, new byte[0]);
    }

    /** The same with a body. */
    public static byte[] frame(int code, Map<String, String> fields, byte[] body) {
        return frame(code, 1, fields, body);
    }

    /** The same with the number that its reply will have. */
    static byte[] frame(int code, int opaque, Map<String, String> fields, byte[] body) {
        String extFields = fields.entrySet().stream()
                .map(field -> "\"" + field.getKey() + "\":\"" + field.getValue() + "\"")
                .collect(Collectors.joining(",", "{", "}"));
        String header = "{\"code\":" + code + ",\"extFields\":" + extFields
                + ",\"flag\":0,\"language\":\"JAVA\",\"opaque\":" + opaque
                + ",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":"
                + VERSION + "}";
        return JsonFrame.of(header, body);
    }

    /** Returns a request without a body, with RocketMQ's binary header. The fields must be ASCII. */
    static byte[] binaryFrame(int code, int opaque, Map<String, String> fields) {
        int fieldBytes = fields.entrySet().stream()
                .mapToInt(field -> Short.BYTES
                        + field.getKey().length()
                        + Integer.BYTES
                        + field.getValue().length())
                .sum();
        int headerBytes = 21 + fieldBytes;
        ByteBuffer frame = ByteBuffer.allocate(2 * Integer.BYTES + headerBytes)
                .putInt(Integer.BYTES + headerBytes)
                .putInt(1 << 24 | headerBytes) // the form of the header
                .putShort((short) code)
                .put((byte) 0) // Java
                .putShort((short) VERSION)
                .putInt(opaque)
                .putInt(0) // the flags
                .putInt(0) // the length of the remark
                .putInt(fieldBytes);
        fields.forEach((name, value) -> frame.putShort((short) name.length())
                .put(name.getBytes(StandardCharsets.US_ASCII))
                .putInt(value.length())
                .put(value.getBytes(StandardCharsets.US_ASCII)));
        return frame.array();
    }

    /** The next answer on a connection. */
    public static RawResponse read(Socket socket) throws IOException {
        Frame frame = readFrame(socket);
        return new RawResponse(frame.code(), frame.header(), frame.body().toStringUtf8());
    }

    /** Whether this begins with the header of a request, not of an answer. */
    static boolean isQuestion(String header) {
        return REQUEST.matcher(header).find();
    }

    /** What a broker answers to a request whose code it does not know. */
    static byte[] codeUnknown(String question) throws IOException {
        Matcher opaque = OPAQUE.matcher(question);
        if (!opaque.find()) {
            throw new IOException("no opaque in " + question);
        }
        return JsonFrame.notSupported(Integer.parseInt(opaque.group(1)));
    }

    /** Nodes send probes too, for one after a pause, and treat a peer that does not answer as gone. */
    private static Frame readFrame(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        Frame frame = readAny(in);
        while (isQuestion(frame.header())) {
            socket.getOutputStream().write(codeUnknown(frame.header()));
            frame = readAny(in);
        }
        return frame;
    }

    private static Frame readAny(DataInputStream in) throws IOException {
        int frameLength = in.readInt();
        int headerLength = in.readInt() & 0xFF_FFFF;
        int bodyLength = frameLength - 4 - headerLength;
        if (frameLength > FRAME_BYTES_MAX || bodyLength < 0) {
            throw new IOException("a frame of " + frameLength + " bytes with a header of " + headerLength);
        }
        String header = new String(in.readNBytes(headerLength), StandardCharsets.UTF_8);
        ByteString body = ByteString.copyFrom(in.readNBytes(bodyLength));
        Matcher code = CODE.matcher(header);
        if (!code.find()) {
            throw new IOException("no code in " + header);
        }
        return new Frame(Integer.parseInt(code.group(1)), header, body);
    }
}
