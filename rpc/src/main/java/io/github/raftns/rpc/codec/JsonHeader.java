package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.Language;
import io.netty.buffer.ByteBuf;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Parses a JSON header. Unknown fields are skipped; absent numbers are 0. It reads token by token, because the mapper's
 * first use would stop an event loop that serves lookups for up to half a second.
 */
final class JsonHeader {
    private static final int USUAL_BYTES = 1 << 10;

    /** A buffer for each event loop. It can be reused, because all strings are copied out of it. */
    private static final ThreadLocal<byte[]> USUAL = ThreadLocal.withInitial(() -> new byte[USUAL_BYTES]);

    private final int extFieldsMax;

    JsonHeader(int extFieldsMax) {
        this.extFieldsMax = extFieldsMax;
    }

    /** Parses the next {@code length} bytes, with the fast parser if possible. */
    FrameHeader decode(ByteBuf in, int length) throws FrameException {
        byte[] text = length <= USUAL_BYTES ? USUAL.get() : new byte[length];
        in.readBytes(text, 0, length);
        FrameHeader plain = PlainJsonHeader.read(text, 0, length, extFieldsMax);
        return plain == null ? any(text, 0, length) : plain;
    }

    /** Parses a header with the full JSON parser. */
    FrameHeader any(byte[] text, int from, int length) throws FrameException {
        try (JsonParser parser = LenientJson.header(text, from, length)) {
            FrameHeader decoded = object(parser);
            if (parser.nextToken() != null) {
                throw new FrameException("header has something after its JSON object");
            }
            return decoded;
        } catch (JacksonException notJson) {
            throw new FrameException("header is not readable JSON: " + JsonProblem.of(notJson));
        }
    }

    private FrameHeader object(JsonParser parser) throws FrameException {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw new FrameException("header is not a JSON object");
        }
        int code = 0;
        Language language = Language.OTHER;
        int version = 0;
        int opaque = 0;
        int flags = 0;
        String remark = null;
        ExtFields extFields = ExtFields.NONE;
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "code" -> code = number(parser, name);
                case "language" -> language = Language.named(text(parser));
                case "version" -> version = number(parser, name);
                case "opaque" -> opaque = number(parser, name);
                case "flag" -> flags = number(parser, name);
                case "remark" -> remark = text(parser);
                case "extFields" -> extFields = extFields(parser);
                default -> parser.skipChildren();
            }
        }
        return new FrameHeader(HeaderForm.JSON, code, language, version, opaque, flags, remark, extFields);
    }

    private ExtFields extFields(JsonParser parser) throws FrameException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            if (parser.currentToken() == JsonToken.VALUE_NULL) {
                return ExtFields.NONE;
            }
            throw new FrameException("header member extFields is not a JSON object");
        }
        ExtFields.Collector fields = new ExtFields.Collector(extFieldsMax);
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            String value = text(parser);
            if (value != null) {
                fields.add(name, value);
            }
        }
        return fields.collected();
    }

    /** Returns any scalar as text. Returns null for null, an object or an array, since known fields are scalars. */
    private static String text(JsonParser parser) {
        if (parser.currentToken().isStructStart()) {
            parser.skipChildren();
            return null;
        }
        return parser.currentToken() == JsonToken.VALUE_NULL ? null : parser.getString();
    }

    private static int number(JsonParser parser, String name) throws FrameException {
        String text = text(parser);
        if (text == null) {
            return 0;
        }
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException notAnInt) {
            throw new FrameException("header member " + name + " is not a 32-bit number");
        }
    }
}
