package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.EncodedBody;
import java.nio.ByteBuffer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

/**
 * Encodes and decodes the JSON of a {@link DataVersion}, which is the body of {@code QUERY_DATA_VERSION} (code 322) and
 * of its reply, and part of every registration.
 *
 * <p>It does without the mapper, whose first use would stop an event loop that serves lookups for up to half a second.
 */
public final class DataVersionBody {
    /** The size limit of the fast parser, which is enough for three numbers and their names. */
    private static final int PLAIN_MAX = 256;

    /** The body limit. It leaves room for future fields, and is low because event loops parse the body. */
    static final int BYTES_MAX = 4 << 10;

    private static final byte[] STATE_VERSION = PlainJson.ascii("stateVersion");
    private static final byte[] TIMESTAMP = PlainJson.ascii("timestamp");
    private static final byte[] COUNTER = PlainJson.ascii("counter");

    private DataVersionBody() {}

    /** Encodes the version in the format of 5.x, which 4.9 can also read. */
    public static EncodedBody encode(DataVersion version) {
        return EncodedBody.utf8(text(version));
    }

    static String text(DataVersion version) {
        return "{\"counter\":" + version.counter() + ",\"stateVersion\":" + version.stateVersion() + ",\"timestamp\":"
                + version.timestamp() + "}";
    }

    /** Returns the version, or null if the body is absent or JSON null. */
    public static DataVersion decode(ByteBuffer body) throws BodyException {
        if (!body.hasRemaining()) {
            return null;
        }
        BodyException.checkSize("data version", body, BYTES_MAX);
        DataVersion plain = plain(body);
        return plain == null ? parsed(body) : plain;
    }

    /** Parses the compact form that brokers write. Returns null for anything else, which may still be valid. */
    private static DataVersion plain(ByteBuffer body) {
        if (body.remaining() > PLAIN_MAX) {
            return null;
        }
        byte[] text = new byte[body.remaining()];
        body.get(body.position(), text);
        PlainJson json = new PlainJson(text, 0, text.length);
        long stateVersion = 0;
        long timestamp = 0;
        long counter = 0;
        if (!json.skip('{')) {
            return null;
        }
        do {
            if (!json.name()) {
                return null;
            }
            long number = json.number();
            if (number == PlainJson.NONE) {
                return null;
            } else if (json.isNamed(STATE_VERSION)) {
                stateVersion = number;
            } else if (json.isNamed(TIMESTAMP)) {
                timestamp = number;
            } else if (json.isNamed(COUNTER)) {
                counter = number;
            } else {
                return null;
            }
        } while (json.skip(','));
        return json.skip('}') && json.isAtEnd() ? new DataVersion(stateVersion, timestamp, counter) : null;
    }

    private static DataVersion parsed(ByteBuffer body) throws BodyException {
        try (JsonParser parser = LenientJson.body(new BufferInput(body))) {
            parser.nextToken();
            DataVersion version = read(parser, "data version");
            if (parser.nextToken() != null) {
                throw BodyException.malformed("data version: something follows the object");
            }
            return version;
        } catch (JacksonException notJson) {
            throw new BodyException(
                    BodyException.Kind.MALFORMED,
                    "data version: not readable JSON: " + JsonProblem.of(notJson),
                    notJson);
        }
    }

    /** Reads the value the parser stands at; absent fields are 0, as 4.9 sends no state version. */
    static DataVersion read(JsonParser parser, String where) throws BodyException {
        if (parser.currentToken() == null) {
            throw BodyException.malformed(where + ": expected an object, found nothing");
        }
        if (!JsonValues.startsObject(parser, where)) {
            return null;
        }
        long stateVersion = 0;
        long timestamp = 0;
        long counter = 0;
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "stateVersion" -> stateVersion = JsonValues.number(parser, name, 0);
                case "timestamp" -> timestamp = JsonValues.number(parser, name, 0);
                case "counter" -> counter = JsonValues.number(parser, name, 0);
                default -> parser.skipChildren();
            }
        }
        return new DataVersion(stateVersion, timestamp, counter);
    }
}
