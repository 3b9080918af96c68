package io.github.raftns.namesrv.state.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.nio.ByteBuffer;

/**
 * Rejects what protobuf tolerates and replicated bytes must not contain: missing, unknown and duplicate fields, and
 * text that would be written as question marks. Stateless; any thread.
 */
public final class StrictWire {
    private StrictWire() {}

    /**
     * Parses all remaining bytes; the buffer's position is left as it is.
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
        return message;
    }

    /** @throws CommandFormatException when the message holds fields that this release does not know */
    public static void known(Message message) {
        if (!message.getUnknownFields().asMap().isEmpty()) {
            throw new CommandFormatException(message.getDescriptorForType().getName() + " has unknown fields "
                    + message.getUnknownFields().asMap().keySet());
        }
    }

    /** @throws CommandFormatException when the field is not there */
    public static void present(boolean has, String field) {
        if (!has) {
            throw new CommandFormatException(field + " is missing");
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

    /** @throws CommandFormatException when the envelope's format is missing or another than this one */
    public static void format(boolean has, int found, int known, String what) {
        present(has, what + ".format");
        if (found != known) {
            throw new CommandFormatException(what + " has format " + Integer.toUnsignedString(found)
                    + ", this release reads and writes " + known);
        }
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
