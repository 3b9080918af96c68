package io.github.raftns.cli.json;

import java.io.IOException;
import java.io.StringWriter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Holds a JSON object from a broker. It keeps all fields, so that an object of any release can be sent back unchanged.
 * A field that is absent or of another type reads as empty, zero or false.
 */
public record JsonObject(SortedMap<String, Object> fields) {
    public static final JsonObject EMPTY = new JsonObject(Collections.emptySortedMap());

    private static final JsonFactory FACTORY = new JsonFactory();

    public static JsonObject parse(byte[] document) throws IOException {
        return new JsonObject(LenientJson.typedObject(document));
    }

    public String text(String name) {
        return fields.get(name) instanceof String text ? text : "";
    }

    public long number(String name) {
        return fields.get(name) instanceof Number number ? number.longValue() : 0;
    }

    public boolean flag(String name) {
        return Boolean.TRUE.equals(fields.get(name));
    }

    public JsonObject object(String name) {
        return of(fields.get(name));
    }

    public List<JsonObject> list(String name) {
        return fields.get(name) instanceof List<?> elements
                ? elements.stream().map(JsonObject::of).toList()
                : List.of();
    }

    /** Returns a field that maps names to objects. */
    public SortedMap<String, JsonObject> table(String name) {
        SortedMap<String, JsonObject> table = new TreeMap<>();
        object(name).fields.forEach((key, value) -> table.put(key, of(value)));
        return table;
    }

    public JsonObject with(String name, Map<String, Object> value) {
        SortedMap<String, Object> changed = new TreeMap<>(fields);
        changed.put(name, value);
        return new JsonObject(changed);
    }

    /** Returns this object as standard JSON. */
    @Override
    public String toString() {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            JsonValues.write(json, fields);
        }
        return text.toString();
    }

    private static JsonObject of(Object value) {
        SortedMap<String, Object> fields = new TreeMap<>();
        if (value instanceof Map<?, ?> object) {
            object.forEach((name, field) -> fields.put(name.toString(), field));
        }
        return new JsonObject(fields);
    }
}
