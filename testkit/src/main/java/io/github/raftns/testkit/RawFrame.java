package io.github.raftns.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes and reads one frame of RocketMQ's remoting protocol. It shares no code with the product, so that a bug in the
 * codec cannot cancel itself out. The header is parsed only on demand, so a test can also build a malformed frame.
 */
public final class RawFrame {
    // The types of header.
    public static final int JSON = 0;
    public static final int BINARY = 1;

    // The bits of the header's flag.
    public static final int REPLY = 1;
    public static final int ONEWAY = 2;

    /** The code with which brokers and clients answer a request that they do not know, such as a node's probe. */
    public static final int NOT_SUPPORTED = 3;

    private static final int DEFAULT_VERSION = 479;

    private static final int BINARY_OPAQUE_AT = 5;
    private static final int BINARY_FLAG_AT = 9;
    private static final int BINARY_REMARK_AT = 13;

    // These cannot match within a JSON string, where every quote is escaped.
    private static final Pattern CODE = Pattern.compile("\"code\":(-?\\d+)");
    private static final Pattern OPAQUE = Pattern.compile("\"opaque\":(-?\\d+)");
    private static final Pattern FLAG = Pattern.compile("\"flag\":(-?\\d+)");

    private final int type;
    private final byte[] header;
    private final byte[] body;

    /** Takes the arrays over. */
    public RawFrame(int type, byte[] header, byte[] body) {
        this.type = type;
        this.header = header;
        this.body = body;
    }

    public static RawFrame json(String header) {
        return json(header, "");
    }

    public static RawFrame json(String header, String body) {
        return json(header, body.getBytes(UTF_8));
    }

    public static RawFrame json(String header, byte[] body) {
        return new RawFrame(JSON, header.getBytes(UTF_8), body);
    }

    /** Builds a request with a JSON header, whose fields are given as JSON. */
    public static RawFrame request(int code, int opaque, int flag, String extFields, String body) {
        return json(jsonHeader(code, DEFAULT_VERSION, opaque, flag, extFields), body);
    }

    /** Builds a frame as a Java peer does. The version is the ordinal of its RocketMQ release. */
    public static RawFrame of(
            int type, int code, int version, int opaque, int flag, Map<String, String> fields, byte[] body) {
        if (type == BINARY) {
            return new RawFrame(BINARY, binaryHeader(code, version, opaque, flag, fields), body);
        }
        StringJoiner extFields = new StringJoiner(",", "{", "}");
        fields.forEach((name, value) -> extFields.add(quote(name) + ":" + quote(value)));
        return json(jsonHeader(code, version, opaque, flag, extFields.toString()), body);
    }

    /** Reads a frame from the bytes that follow its length field, and consumes them. */
    public static RawFrame parse(ByteBuffer content) throws IOException {
        int typeAndLength = content.getInt();
        int headerBytes = typeAndLength & 0xFF_FFFF;
        if (headerBytes > content.remaining()) {
            throw new IOException("a header of " + headerBytes + " bytes is longer than its frame");
        }
        return new RawFrame(typeAndLength >>> 24, take(content, headerBytes), take(content, content.remaining()));
    }

    /** Builds a reply to this request, with a JSON header and neither fields nor body. */
    public RawFrame reply(int code) {
        return json(jsonHeader(code, DEFAULT_VERSION, opaque(), REPLY, null));
    }

    /** Returns the whole frame with its length field. */
    public byte[] bytes() {
        return ByteBuffer.allocate(8 + header.length + body.length)
                .putInt(4 + header.length + body.length)
                .putInt(type << 24 | header.length)
                .put(header)
                .put(body)
                .array();
    }

    public byte[] bytesAfterLength() {
        byte[] all = bytes();
        return Arrays.copyOfRange(all, Integer.BYTES, all.length);
    }

    public int type() {
        return type;
    }

    public int code() {
        return type == JSON ? number(CODE) : header().getShort();
    }

    public int opaque() {
        return type == JSON ? number(OPAQUE) : header().getInt(BINARY_OPAQUE_AT);
    }

    public boolean isReply() {
        return (flag() & REPLY) != 0;
    }

    public boolean expectsReply() {
        return (flag() & (REPLY | ONEWAY)) == 0;
    }

    /** Returns the bytes of a binary header's remark. */
    public ByteBuffer binaryRemark() {
        return header().slice(BINARY_REMARK_AT + Integer.BYTES, header().getInt(BINARY_REMARK_AT));
    }

    /** Returns the bytes of each field of a binary header. */
    public SortedMap<String, ByteBuffer> binaryFields() {
        ByteBuffer in = header().position(
                        BINARY_REMARK_AT + Integer.BYTES + binaryRemark().remaining());
        int end = in.getInt() + in.position();
        SortedMap<String, ByteBuffer> fields = new TreeMap<>();
        while (in.position() < end) {
            fields.put(new String(take(in, in.getShort()), UTF_8), ByteBuffer.wrap(take(in, in.getInt())));
        }
        return fields;
    }

    public ByteBuffer header() {
        return ByteBuffer.wrap(header);
    }

    public String headerText() {
        return new String(header, UTF_8);
    }

    public ByteBuffer body() {
        return ByteBuffer.wrap(body);
    }

    public String bodyText() {
        return new String(body, UTF_8);
    }

    private int flag() {
        return type == JSON ? number(FLAG) : header().getInt(BINARY_FLAG_AT);
    }

    private int number(Pattern member) {
        Matcher found = member.matcher(headerText());
        if (!found.find()) {
            throw new IllegalStateException("the header " + headerText() + " has no " + member);
        }
        return Integer.parseInt(found.group(1));
    }

    private static byte[] take(ByteBuffer from, int length) {
        byte[] bytes = new byte[length];
        from.get(bytes);
        return bytes;
    }

    private static String jsonHeader(int code, int version, int opaque, int flag, String extFields) {
        return "{\"code\":" + code + (extFields == null ? "" : ",\"extFields\":" + extFields) + ",\"flag\":" + flag
                + ",\"language\":\"JAVA\",\"opaque\":" + opaque
                + ",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":" + version + "}";
    }

    /** Returns the text as a JSON string. */
    static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            if (next < ' ') {
                quoted.append("\\u%04x".formatted((int) next));
            } else {
                quoted.append(next == '"' || next == '\\' ? "\\" : "").append(next);
            }
        }
        return quoted.append('"').toString();
    }

    private static byte[] binaryHeader(int code, int version, int opaque, int flag, Map<String, String> fields) {
        int fieldBytes = fields.entrySet().stream()
                .mapToInt(field ->
                        Short.BYTES + Integer.BYTES + (field.getKey() + field.getValue()).getBytes(UTF_8).length)
                .sum();
        ByteBuffer out = ByteBuffer.allocate(BINARY_REMARK_AT + 2 * Integer.BYTES + fieldBytes)
                .putShort((short) code)
                .put((byte) 0) // the language is Java
                .putShort((short) version)
                .putInt(opaque)
                .putInt(flag)
                .putInt(0) // the length of the remark
                .putInt(fieldBytes);
        fields.forEach((name, value) -> {
            byte[] nameBytes = name.getBytes(UTF_8);
            byte[] valueBytes = value.getBytes(UTF_8);
            out.putShort((short) nameBytes.length).put(nameBytes);
            out.putInt(valueBytes.length).put(valueBytes);
        });
        return out.array();
    }
}
