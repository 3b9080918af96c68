package io.github.raftns.rpc.codec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.StringWriter;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes the reply to a native request as JSON, so that {@code ns} and the HTTP port show it in one form. Fields have
 * their protobuf names in camel case, and all of them are written. Unlike in protobuf's own JSON, numbers are numbers.
 * An {@code optional} field that is absent is null.
 */
public final class MessageJson {
    private static final JsonFactory JSON = new JsonFactory();

    private MessageJson() {}

    /** Returns the message as one line. */
    public static String text(Message message) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            write(json, message);
        }
        return text.toString();
    }

    /** @throws IllegalArgumentException when it has a field that is no number, boolean, text or message */
    public static void write(JsonGenerator json, Message message) {
        json.writeStartObject();
        writeFields(json, message);
        json.writeEndObject();
    }

    /** Writes the fields of the message into an object that the caller has begun. */
    static void writeFields(JsonGenerator json, Message message) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            json.writeName(field.getJsonName());
            if (field.toProto().getProto3Optional() && !message.hasField(field)) {
                json.writeNull();
            } else {
                writeValue(json, message.getField(field));
            }
        }
    }

    private static void writeValue(JsonGenerator json, Object value) {
        switch (value) {
            case List<?> list -> {
                json.writeStartArray();
                for (Object element : list) {
                    writeValue(json, element);
                }
                json.writeEndArray();
            }
            case Message message -> write(json, message);
            case String text -> json.writeString(text);
            case Boolean flag -> json.writeBoolean(flag);
            case Integer number -> json.writeNumber(number);
            case Long number -> json.writeNumber(number);
            default ->
                throw new IllegalArgumentException("a " + value.getClass().getName() + " has no form in JSON");
        }
    }
}
