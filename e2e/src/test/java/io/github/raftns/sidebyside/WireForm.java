package io.github.raftns.sidebyside;

import io.github.raftns.rpc.message.HeaderForm;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes and reads frames of the remoting protocol. It shares no code with the server, so that a codec bug cannot
 * cancel itself out.
 */
final class WireForm {
    private static final int FRAME_BYTES_MAX = 16 * 1024 * 1024;
    private static final int REPLY = 1;
    private static final int ONEWAY = 2;
    private static final byte JAVA = 0;

    private WireForm() {}

    /**
     * A frame that came in.
     *
     * @param flag bit 0 marks a reply, bit 1 what wants none
     */
    record Incoming(int opaque, int flag, Answer answer) {
        boolean isReply() {
            return (flag & REPLY) != 0;
        }

        boolean isQuestion() {
            return (flag & (REPLY | ONEWAY)) == 0;
        }
    }

    static byte[] frame(Ask ask, int opaque) {
        byte[] header = ask.form() == HeaderForm.JSON ? jsonHeader(ask, opaque) : binaryHeader(ask, opaque);
        return ByteBuffer.allocate(8 + header.length + ask.body().length())
                .putInt(4 + header.length + ask.body().length())
                .putInt(ask.form().type() << 24 | header.length)
                .put(header)
                .put(ask.body().buffer())
                .array();
    }

    private static byte[] jsonHeader(Ask ask, int opaque) {
        StringBuilder text = new StringBuilder("{\"code\":").append(ask.code()).append(",\"extFields\":{");
        String separator = "";
        for (Map.Entry<String, String> field : ask.fields().entrySet()) {
            text.append(separator);
            Json.quote(text, field.getKey());
            text.append(':');
            Json.quote(text, field.getValue());
            separator = ",";
        }
        return text.append("},\"flag\":")
                .append(ask.oneway() ? ONEWAY : 0)
                .append(",\"language\":\"JAVA\",\"opaque\":")
                .append(opaque)
                .append(",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":")
                .append(ask.version().number())
                .append('}')
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] binaryHeader(Ask ask, int opaque) {
        List<byte[]> texts = new ArrayList<>();
        int fieldBytes = 0;
        for (Map.Entry<String, String> field : ask.fields().entrySet()) {
            byte[] key = field.getKey().getBytes(StandardCharsets.UTF_8);
            byte[] value = field.getValue().getBytes(StandardCharsets.UTF_8);
            texts.add(key);
            texts.add(value);
            fieldBytes += 2 + key.length + 4 + value.length;
        }
        ByteBuffer header = ByteBuffer.allocate(21 + fieldBytes)
                .putShort((short) ask.code())
                .put(JAVA)
                .putShort((short) ask.version().number())
                .putInt(opaque)
                .putInt(ask.oneway() ? ONEWAY : 0)
                .putInt(0) // no remark
                .putInt(fieldBytes);
        for (int at = 0; at < texts.size(); at += 2) {
            header.putShort((short) texts.get(at).length).put(texts.get(at));
            header.putInt(texts.get(at + 1).length).put(texts.get(at + 1));
        }
        return header.array();
    }

    /** @throws IOException at the end of the stream, after the socket's timeout, or when it is no frame */
    static Incoming read(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 4 || length > FRAME_BYTES_MAX) {
            throw new IOException("a frame of " + length + " bytes");
        }
        byte[] content = new byte[length];
        in.readFully(content);
        ByteBuffer frame = ByteBuffer.wrap(content);
        int mark = frame.getInt();
        byte[] header = new byte[mark & 0xFF_FFFF];
        frame.get(header);
        byte[] body = new byte[frame.remaining()];
        frame.get(body);
        return mark >>> 24 == HeaderForm.JSON.type() ? json(header, body) : binary(header, body);
    }

    private static Incoming json(byte[] header, byte[] body) {
        Json.Fields table = (Json.Fields) Json.parse(text(header));
        TreeMap<String, String> fields = null;
        if (table.get("extFields") instanceof Json.Fields said) {
            fields = new TreeMap<>();
            for (Json.Field jsonField : said.fields()) {
                fields.put(jsonField.name(), jsonField.value().scalarText());
            }
        }
        Json remark = table.get("remark");
        Answer answer = new Answer(
                Answer.Kind.REPLY,
                HeaderForm.JSON,
                number(table, "code"),
                remark == null ? null : remark.scalarText(),
                fields,
                table.fields().stream().map(Json.Field::name).toList(),
                text(body));
        return new Incoming(number(table, "opaque"), number(table, "flag"), answer);
    }

    private static int number(Json.Fields table, String name) {
        return Integer.parseInt(table.get(name).scalarText());
    }

    private static Incoming binary(byte[] bytes, byte[] body) {
        ByteBuffer header = ByteBuffer.wrap(bytes);
        int code = header.getShort();
        header.get(); // language
        header.getShort(); // version
        int opaque = header.getInt();
        int flag = header.getInt();
        String remark = string(header, header.getInt());
        TreeMap<String, String> fields = null;
        int end = header.getInt() + header.position();
        while (header.position() < end) {
            if (fields == null) {
                fields = new TreeMap<>();
            }
            String key = string(header, header.getShort());
            fields.put(key, string(header, header.getInt()));
        }
        Answer answer = new Answer(Answer.Kind.REPLY, HeaderForm.BINARY, code, remark, fields, List.of(), text(body));
        return new Incoming(opaque, flag, answer);
    }

    /** An empty text is none in this form. */
    private static String string(ByteBuffer from, int length) {
        byte[] bytes = new byte[length];
        from.get(bytes);
        return length == 0 ? null : text(bytes);
    }

    /** UTF-8; what is none keeps its bytes apart as ISO 8859-1, so that unequal bytes stay unequal. */
    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException notUtf8) {
            return "not UTF-8: " + new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }
}
