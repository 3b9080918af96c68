package io.github.raftns.rpc.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads and writes a JSON array of strings. */
final class TextListJson {
    private TextListJson() {}

    static void write(BodyText json, Iterable<String> texts) {
        write(json, texts, text -> text);
    }

    static <T> void write(BodyText json, Iterable<T> items, Function<T, String> textOf) {
        json.structure("[");
        boolean first = true;
        for (T item : items) {
            if (!first) {
                json.comma();
            }
            first = false;
            json.text(textOf.apply(item));
        }
        json.structure("]");
    }

    /** Reads the array. JSON null gives an empty list, and null elements are dropped. */
    static List<String> read(JsonParser parser, String where) throws BodyException {
        List<String> texts = new ArrayList<>();
        if (JsonValues.startsArray(parser, where)) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                String text = JsonValues.text(parser, where);
                if (text != null) {
                    texts.add(text);
                }
            }
        }
        return texts;
    }
}
