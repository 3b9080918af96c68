package io.github.raftns.rpc.codec;

import java.nio.ByteBuffer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

/** Reads a body that is one JSON object and nothing else. */
final class JsonBody {
    /** Reads the fields of the object that the parser stands in. */
    @FunctionalInterface
    interface Fields<T> {
        T read(JsonParser parser) throws BodyException;
    }

    private JsonBody() {}

    /**
     * @param what the body is, for messages
     * @throws BodyException when it is anything else, null included, or a value in it is refused
     */
    static <T> T read(ByteBuffer body, String what, Fields<T> fields) throws BodyException {
        try (JsonParser parser = LenientJson.body(new BufferInput(body))) {
            if (parser.nextToken() == null) {
                throw BodyException.malformed(what + ": expected an object, found nothing");
            }
            if (!JsonValues.startsObject(parser, what)) {
                throw BodyException.malformed(what + ": expected an object, found null");
            }
            T value = fields.read(parser);
            if (parser.nextToken() != null) {
                throw BodyException.malformed(what + ": something follows the object");
            }
            return value;
        } catch (JacksonException notJson) {
            throw new BodyException(
                    BodyException.Kind.MALFORMED, what + ": not readable JSON: " + JsonProblem.of(notJson), notJson);
        } catch (IllegalArgumentException refused) {
            throw new BodyException(BodyException.Kind.MALFORMED, what + ": " + refused.getMessage(), refused);
        }
    }
}
