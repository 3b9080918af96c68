package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.EncodedBody;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes and decodes configuration as properties text in UTF-8: the body of {@code UPDATE_CONFIG} (code 318) and the
 * reply body of {@code READ_CONFIG} (code 319). Any thread.
 */
public final class PropertiesBody {
    /** The size limit of an update. All keys of a node take about 3,000 bytes. */
    static final int BYTES_MAX = 64 << 10;

    private PropertiesBody() {}

    /** Returns the properties, which are empty if there is no body. */
    public static SortedMap<String, String> decode(ByteBuffer body) throws BodyException {
        BodyException.checkSize("properties", body, BYTES_MAX);
        Properties properties = new Properties();
        try {
            String text =
                    StandardCharsets.UTF_8.newDecoder().decode(body.duplicate()).toString();
            properties.load(new StringReader(text));
        } catch (CharacterCodingException notText) {
            throw new BodyException(BodyException.Kind.MALFORMED, "properties are not UTF-8 text", notText);
        } catch (IllegalArgumentException | IOException unreadable) {
            throw new BodyException(
                    BodyException.Kind.MALFORMED,
                    "properties are not readable: " + unreadable.getMessage(),
                    unreadable);
        }
        SortedMap<String, String> sorted = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> sorted.put(key, properties.getProperty(key)));
        return sorted;
    }

    /** Writes one line for each item. Escaping lets {@link #decode} restore every character, even line breaks. */
    public static EncodedBody encode(SortedMap<String, String> properties) {
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, String> property : properties.entrySet()) {
            escape(text, property.getKey(), true);
            text.append('=');
            escape(text, property.getValue(), false);
            text.append('\n');
        }
        return EncodedBody.utf8(text.toString());
    }

    private static void escape(StringBuilder text, String part, boolean key) {
        for (int i = 0; i < part.length(); i++) {
            char c = part.charAt(i);
            switch (c) {
                case '\\' -> text.append("\\\\");
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                case '\f' -> text.append("\\f");
                case ' ' -> text.append(key || i == 0 ? "\\ " : " ");
                case '=', ':' -> text.append(key ? "\\" : "").append(c);
                case '#', '!' -> text.append(key && i == 0 ? "\\" : "").append(c);
                default -> text.append(c);
            }
        }
    }
}
