package io.github.raftns.rpc.codec;

import com.google.protobuf.Message;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Printable;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.NameTransformer;

/**
 * Holds the one mapper between JSON and records. Its first use in a JVM takes about half a second, or a third of that
 * if the class archive has its classes. So lookups, registrations, a node's event loops and the start of a program do
 * not use this class. The Java client decodes on its event loop, and so does not even bring {@code jackson-databind}.
 *
 * <p>It reads JSON as RocketMQ does: keys may be bare words or numbers, quotes may be single, and unknown fields are
 * skipped. A missing number is 0. It writes a record's components in their order, and a protobuf message as
 * {@link MessageJson} does.
 */
public final class JsonRecords {
    public static final JsonMapper MAPPER = JsonMapper.builder(LenientJson.factory()
                    .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
                    .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                    .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
                    .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
                    .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .addModule(new SimpleModule().addSerializer(Message.class, new MessageSerializer(false)))
            .build();

    private JsonRecords() {}

    /** @throws IOException if the body is no object of this type; the message is one line that says what is wrong */
    public static <T> T read(EncodedBody body, Class<T> type) throws IOException {
        try {
            return Optional.ofNullable(MAPPER.readValue(body.toByteArray(), type))
                    .orElseThrow(() -> new IOException("it is not one JSON object"));
        } catch (JacksonException unreadable) {
            throw new IOException(problem(unreadable), unreadable);
        }
    }

    /** Says what is wrong with a document. Jackson's own texts about types and limits would name its classes. */
    public static String problem(JacksonException unreadable) {
        return switch (unreadable) {
            case StreamConstraintsException _ -> "a value is too long or is nested too deeply";
            case DatabindException _, InputCoercionException _ ->
                unreadable.getPath().stream()
                        .map(JacksonException.Reference::getPropertyName)
                        .filter(Objects::nonNull)
                        .reduce((_, inner) -> inner)
                        .map(field -> "the field '" + Printable.excerpt(field) + "' has an unexpected value"
                                + JsonProblem.place(unreadable))
                        .orElse("it is not one JSON object");
            default -> JsonProblem.of(unreadable);
        };
    }

    /** Writes a message as an object, or under {@code JsonUnwrapped} as fields of the record that holds it. */
    private static final class MessageSerializer extends ValueSerializer<Message> {
        private final boolean unwrapped;

        MessageSerializer(boolean unwrapped) {
            this.unwrapped = unwrapped;
        }

        @Override
        public void serialize(Message message, JsonGenerator json, SerializationContext context) {
            if (unwrapped) {
                MessageJson.writeFields(json, message);
            } else {
                MessageJson.write(json, message);
            }
        }

        @Override
        public ValueSerializer<Message> unwrappingSerializer(NameTransformer names) {
            return new MessageSerializer(true);
        }

        @Override
        public boolean isUnwrappingSerializer() {
            return unwrapped;
        }
    }
}
