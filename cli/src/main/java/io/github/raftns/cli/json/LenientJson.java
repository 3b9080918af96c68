package io.github.raftns.cli.json;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * Parses JSON as RocketMQ writes and reads it: keys may be bare words or numbers, and quotes may be single. A document
 * becomes sorted maps, lists and strings; numbers and booleans become their text, and null stays null. Duplicate keys
 * are rejected.
 */
public final class LenientJson {
    /** The parser is recursive, so the depth needs a limit. Real documents have only a few levels. */
    private static final int DEPTH_MAX = 32;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private LenientJson() {}

    public static JsonParser parser(byte[] document) {
        return FACTORY.createParser(ObjectReadContext.empty(), document);
    }

    /**
     * Reads a whole document that is an object.
     *
     * @throws IOException when the bytes are no such JSON, with what is wrong and where
     */
    public static SortedMap<String, Object> object(byte[] document) throws IOException {
        return object(document, false);
    }

    /** Reads a document like {@link #object(byte[])}, but keeps the types of numbers and booleans. */
    static SortedMap<String, Object> typedObject(byte[] document) throws IOException {
        return object(document, true);
    }

    private static SortedMap<String, Object> object(byte[] document, boolean typed) throws IOException {
        try (JsonParser json = parser(document)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("an object was expected");
            }
            SortedMap<String, Object> object = object(json, 1, typed);
            if (json.nextToken() != null) {
                throw new IOException("more follows after the end of the object");
            }
            return object;
        } catch (JacksonException notJson) {
            throw new IOException(notJson.getMessage(), notJson);
        }
    }

    private static SortedMap<String, Object> object(JsonParser json, int depth, boolean typed) throws IOException {
        SortedMap<String, Object> object = new TreeMap<>();
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            json.nextToken();
            object.put(name, value(json, depth + 1, typed));
        }
        return object;
    }

    private static Object value(JsonParser json, int depth, boolean typed) throws IOException {
        if (depth > DEPTH_MAX) {
            throw new IOException("nested more than " + DEPTH_MAX + " levels deep");
        }
        return switch (json.currentToken()) {
            case START_OBJECT -> object(json, depth, typed);
            case START_ARRAY -> {
                List<Object> list = new ArrayList<>();
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    list.add(value(json, depth + 1, typed));
                }
                yield list;
            }
            case VALUE_TRUE, VALUE_FALSE -> typed ? json.getBooleanValue() : json.getString();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> typed ? json.getNumberValue() : json.getString();
            case VALUE_NULL -> null;
            default -> json.getString();
        };
    }
}
