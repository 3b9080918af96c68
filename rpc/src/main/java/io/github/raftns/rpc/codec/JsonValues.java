package io.github.raftns.rpc.codec;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads scalars of a JSON body the way stock's parser does: numbers may stand in quotes, null is absence. */
final class JsonValues {
    private JsonValues() {}

    /** Returns true at the start of an object and false for null. Any other token is refused. */
    static boolean startsObject(JsonParser parser, String where) throws BodyException {
        return starts(parser, JsonToken.START_OBJECT, where, "an object");
    }

    /** Returns true at the start of an array and false for null. Any other token is refused. */
    static boolean startsArray(JsonParser parser, String where) throws BodyException {
        return starts(parser, JsonToken.START_ARRAY, where, "an array");
    }

    private static boolean starts(JsonParser parser, JsonToken start, String where, String expected)
            throws BodyException {
        JsonToken token = parser.currentToken();
        if (token == start) {
            return true;
        }
        if (token == JsonToken.VALUE_NULL) {
            return false;
        }
        throw BodyException.malformed(where + ": expected " + expected + at(parser));
    }

    static long number(JsonParser parser, String name, long whenNull) throws BodyException {
        String text = text(parser, name);
        if (text == null) {
            return whenNull;
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException notANumber) {
            throw BodyException.malformed(name + ": expected a whole number" + at(parser));
        }
    }

    static int integer(JsonParser parser, String name, int whenNull) throws BodyException {
        return integer(number(parser, name, whenNull), name);
    }

    static int integer(long value, String name) throws BodyException {
        if (value != (int) value) {
            throw BodyException.malformed(name + ": " + value + " is not a 32-bit number");
        }
        return (int) value;
    }

    /** Returns any scalar as text, or null for JSON null. */
    static String text(JsonParser parser, String name) throws BodyException {
        JsonToken token = parser.currentToken();
        if (token == null || !token.isScalarValue()) {
            throw BodyException.malformed(name + ": expected a single value" + at(parser));
        }
        return token == JsonToken.VALUE_NULL ? null : parser.getString();
    }

    private static String at(JsonParser parser) {
        return ", found " + parser.currentToken() + " at character "
                + parser.currentTokenLocation().getCharOffset();
    }
}
