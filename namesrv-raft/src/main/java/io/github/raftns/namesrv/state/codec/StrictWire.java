package io.github.raftns.namesrv.state.codec;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.github.raftns.namesrv.wire.ValueWire;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Rejects what protobuf tolerates and replicated bytes must not contain: missing, unknown and duplicate fields, and
 * text that would be written as question marks. Stateless; any thread.
 */
public final class StrictWire {
    private StrictWire() {}

    /**
     * Parses all remaining bytes and {@linkplain #check checks} the message. The buffer's position is left as it is.
     *
     * @throws CommandFormatException when they are not one whole message of this type
     */
    public static <M extends Message> M parse(Parser<M> parser, ByteBuffer bytes, String what) {
        M message;
        try {
            message = parser.parseFrom(bytes.duplicate());
        } catch (InvalidProtocolBufferException malformed) {
            throw new CommandFormatException(what + " is malformed: " + malformed.getMessage(), malformed);
        }
        // Protobuf silently accepts a duplicate field or an overlong number, but then serializes to fewer bytes.
        if (message.getSerializedSize() != bytes.remaining()) {
            throw new CommandFormatException(what + " has " + bytes.remaining() + " bytes where "
                    + message.getSerializedSize() + " say the same: fields are repeated or trail");
        }
        check(message);
        return message;
    }

    /**
     * Checks a message and all messages within it against the marks of the schema, which {@code value.proto} defines.
     *
     * @throws CommandFormatException when one has another format, lacks a required field, or has an unknown one
     */
    public static void check(Message message) {
        Descriptor type = message.getDescriptorForType();
        for (FieldDescriptor field : type.getFields()) {
            boolean nested = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            if (field.isRepeated()) {
                if (nested) {
                    ((List<?>) message.getField(field)).forEach(each -> check((Message) each));
                }
            } else if (!message.hasField(field)) {
                if (field.getOptions().getExtension(ValueWire.required)) {
                    throw new CommandFormatException(type.getName() + "." + field.getName() + " is missing");
                }
            } else if (nested) {
                check((Message) message.getField(field));
            } else if (field.getOptions().hasExtension(ValueWire.formatNumber)) {
                checkFormat(field, (int) message.getField(field));
            }
        }
        // These come last, so that a later format is refused by its number. A later command is an unknown field.
        if (!message.getUnknownFields().isEmpty()) {
            throw new CommandFormatException(type.getName() + " has unknown fields "
                    + message.getUnknownFields().asMap().keySet());
        }
    }

    private static void checkFormat(FieldDescriptor field, int found) {
        int known = field.getOptions().getExtension(ValueWire.formatNumber);
        if (found != known) {
            throw new CommandFormatException(field.getContainingType().getName() + " has format "
                    + Integer.toUnsignedString(found) + ", this release reads and writes " + known);
        }
    }

    /**
     * Reads a flag that is written only when it is set.
     *
     * @throws CommandFormatException when it is written although it is not set
     */
    public static boolean flag(boolean has, boolean value, String field) {
        if (has && !value) {
            throw new CommandFormatException(field + " is written although it is not set");
        }
        return value;
    }

    /**
     * Returns the text after checking that UTF-8 can encode it. Half a surrogate pair would be replaced by a question
     * mark, and two different names could become one.
     *
     * @throws CommandFormatException when it holds half a surrogate pair
     */
    public static String text(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                boolean pair = Character.isHighSurrogate(c)
                        && i + 1 < text.length()
                        && Character.isLowSurrogate(text.charAt(i + 1));
                if (!pair) {
                    throw new CommandFormatException("text holds half a surrogate pair at position " + i);
                }
                i++;
            }
        }
        return text;
    }
}
