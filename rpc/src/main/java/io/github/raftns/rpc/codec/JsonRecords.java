package io.github.raftns.rpc.codec;

import com.google.protobuf.Message;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * Holds the one mapper between JSON and records. Loading it takes a noticeable time, so lookups, registrations and the
 * start of a program do not use this class.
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
            .addModule(new SimpleModule().addSerializer(Message.class, new MessageSerializer()))
            .build();

    private JsonRecords() {}

    private static final class MessageSerializer extends ValueSerializer<Message> {
        @Override
        public void serialize(Message message, JsonGenerator json, SerializationContext context) {
            MessageJson.write(json, message);
        }
    }
}
