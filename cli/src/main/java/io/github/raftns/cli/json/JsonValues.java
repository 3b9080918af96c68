package io.github.raftns.cli.json;

import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;

/** Writes maps, lists, texts, numbers, booleans and null as JSON. */
public final class JsonValues {
    private JsonValues() {}

    public static void write(JsonGenerator json, String name, Object value) {
        json.writeName(name);
        write(json, value);
    }

    /** @throws IllegalArgumentException if the value is or holds one of another type */
    public static void write(JsonGenerator json, Object value) {
        switch (value) {
            case null -> json.writeNull();
            case String text -> json.writeString(text);
            case Boolean flag -> json.writeBoolean(flag);
            case Double number -> json.writeNumber(number); // quotes an infinite one
            case Number number -> json.writeNumber(number.toString());
            case Map<?, ?> fields -> {
                json.writeStartObject();
                fields.forEach((name, field) -> write(json, name.toString(), field));
                json.writeEndObject();
            }
            case List<?> elements -> {
                json.writeStartArray();
                elements.forEach(element -> write(json, element));
                json.writeEndArray();
            }
            default ->
                throw new IllegalArgumentException("a " + value.getClass().getName() + " has no form in JSON");
        }
    }
}
