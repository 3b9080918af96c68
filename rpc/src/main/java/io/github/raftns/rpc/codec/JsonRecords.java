package io.github.raftns.rpc.codec;

import com.google.protobuf.Message;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Printable;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.NameTransformer;

/**
 * Holds the one mapper between JSON and records. Its first use in a JVM takes about half a second, or a third of that
 * if the class archive has its classes. So lookups, registrations, a node's event loops and the start of a program do
 * not use this class.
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

    private static final ObjectReader BODY_READER = MAPPER.reader()
            .without(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS); // JsonBody checks that

    private JsonRecords() {}

    /** Makes the calling thread bear the mapper's first use, so that an event loop which decodes a reply need not. */
    public static void load() {
        BODY_READER.forType(KvTableBody.Table.class); // builds a record's deserializer, and keeps it
    }

    /**
     * Reads a peer's body into the record {@code form}, and converts that. The parser is that of all bodies, and not
     * the mapper's: it takes only UTF-8 and double quotes, and of two equal keys the last counts.
     *
     * @param what the body is, for messages
     * @param convert may refuse a value with an {@link IllegalArgumentException}
     */
    static <F, T> T decode(EncodedBody body, String what, Class<F> form, Function<F, T> convert) throws BodyException {
        return JsonBody.read(body.buffer(), what, parser -> {
            try {
                return convert.apply(BODY_READER.forType(form).readValue(parser));
            } catch (MismatchedInputException wrong) {
                throw refusal(what, wrong, "expected " + kindOf(wrong.getTargetType()));
            } catch (InputCoercionException tooLarge) {
                throw refusal(what, tooLarge, "the number is out of range");
            }
        });
    }

    private static BodyException refusal(String what, JacksonException cause, String problem) {
        String field = cause.getPath().stream()
                .map(step -> Objects.toString(step.getPropertyName(), Integer.toString(step.getIndex())))
                .collect(Collectors.joining("."));
        return new BodyException(
                BodyException.Kind.MALFORMED, what + ": " + Printable.excerpt(field) + ": " + problem, cause);
    }

    private static String kindOf(Class<?> type) {
        if (type == null) {
            return "another value";
        } else if (Collection.class.isAssignableFrom(type)) {
            return "an array";
        } else if (type.isRecord() || Map.class.isAssignableFrom(type)) {
            return "an object";
        } else if (type == String.class) {
            return "a text";
        }
        return type == boolean.class ? "true or false" : "a whole number";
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
