package io.github.raftns.e2e.sidebyside;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Parses JSON and keeps each token as written, so that quoting and escapes can be compared. It also accepts the
 * unquoted integer keys of stock's legacy dialect.
 */
sealed interface Json {
    /** As written, fields and elements in the order they stand in. */
    String raw();

    /** @param token as written */
    record Scalar(String token) implements Json {
        @Override
        public String raw() {
            return token;
        }
    }

    record Items(List<Json> elements) implements Json {
        public Items {
            elements = List.copyOf(elements);
        }

        @Override
        public String raw() {
            StringBuilder text = new StringBuilder("[");
            String separator = "";
            for (Json element : elements) {
                text.append(separator).append(element.raw());
                separator = ",";
            }
            return text.append(']').toString();
        }
    }

    /** @param key as written */
    record Field(String key, Json value) {
        String name() {
            return unquoted(key);
        }
    }

    record Fields(List<Field> fields) implements Json {
        public Fields {
            fields = List.copyOf(fields);
        }

        @Override
        public String raw() {
            StringBuilder text = new StringBuilder("{");
            String separator = "";
            for (Field field : fields) {
                text.append(separator)
                        .append(field.key())
                        .append(':')
                        .append(field.value().raw());
                separator = ",";
            }
            return text.append('}').toString();
        }

        /** Null when there is none. */
        Json get(String name) {
            return fields.stream()
                    .filter(field -> field.name().equals(name))
                    .findFirst()
                    .map(Field::value)
                    .orElse(null);
        }

        /** The text of a field that is a scalar; null when there is none. */
        String text(String name) {
            Json value = get(name);
            return value == null ? null : value.scalarText();
        }

        Fields without(String name) {
            return new Fields(
                    fields.stream().filter(field -> !field.name().equals(name)).toList());
        }

        /** A field that is not there stays away. */
        Fields mapped(String name, UnaryOperator<Json> change) {
            return new Fields(fields.stream()
                    .map(field ->
                            field.name().equals(name) ? new Field(field.key(), change.apply(field.value())) : field)
                    .toList());
        }
    }

    /** What a scalar means: without quotes and escapes. */
    default String scalarText() {
        if (this instanceof Scalar scalar) {
            return unquoted(scalar.token());
        }
        throw new IllegalStateException("not a scalar: " + raw());
    }

    /** @throws IllegalArgumentException with the place, when it is no JSON in any dialect */
    static Json parse(String text) {
        Reader reader = new Reader(text);
        Json value = reader.value();
        if (reader.at != text.length()) {
            throw new IllegalArgumentException("more at " + reader.at + " of " + text);
        }
        return value;
    }

    /** Strict JSON, non-ASCII as it is. */
    static void quote(StringBuilder into, String text) {
        into.append('"');
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            if (next == '"' || next == '\\') {
                into.append('\\').append(next);
            } else if (next < ' ') {
                into.append("\\u%04x".formatted((int) next));
            } else {
                into.append(next);
            }
        }
        into.append('"');
    }

    static String quoted(String text) {
        StringBuilder quoted = new StringBuilder();
        quote(quoted, text);
        return quoted.toString();
    }

    private static String unquoted(String token) {
        if (!token.startsWith("\"")) {
            return token;
        }
        StringBuilder text = new StringBuilder();
        int at = 1;
        while (at < token.length() - 1) {
            if (token.charAt(at) == '\\') {
                at = unescape(token, at + 1, text);
            } else {
                text.append(token.charAt(at));
                at++;
            }
        }
        return text.toString();
    }

    /** Returns the place behind the escape whose letter stands at the given one. */
    private static int unescape(String token, int at, StringBuilder into) {
        char letter = token.charAt(at);
        if (letter == 'u' || letter == 'x') { // the second is fastjson's own
            int end = at + (letter == 'u' ? 5 : 3);
            into.append((char) Integer.parseInt(token.substring(at + 1, end), 16));
            return end;
        }
        into.append(
                switch (letter) {
                    case 'n' -> '\n';
                    case 'r' -> '\r';
                    case 't' -> '\t';
                    case 'b' -> '\b';
                    case 'f' -> '\f';
                    default -> letter;
                });
        return at + 1;
    }

    /** One pass over a text. */
    final class Reader {
        private final String text;
        private int at;

        private Reader(String text) {
            this.text = text;
        }

        private Json value() {
            return switch (peek()) {
                case '{' -> table();
                case '[' -> items();
                default -> new Scalar(token());
            };
        }

        private Fields table() {
            List<Field> fields = new ArrayList<>();
            at++;
            while (peek() != '}') {
                String key = token();
                expect(':');
                fields.add(new Field(key, value()));
                if (peek() != '}') {
                    expect(',');
                }
            }
            at++;
            return new Fields(fields);
        }

        private Items items() {
            List<Json> elements = new ArrayList<>();
            at++;
            while (peek() != ']') {
                elements.add(value());
                if (peek() != ']') {
                    expect(',');
                }
            }
            at++;
            return new Items(elements);
        }

        private String token() {
            int from = at;
            if (peek() == '"') {
                at++;
                while (peek() != '"') {
                    at += peek() == '\\' ? 2 : 1;
                }
                at++;
            } else {
                while (at < text.length() && "{}[]:,".indexOf(text.charAt(at)) < 0) {
                    at++;
                }
            }
            if (at == from) {
                throw new IllegalArgumentException("no value at " + at + " of " + text);
            }
            return text.substring(from, at);
        }

        private char peek() {
            if (at >= text.length()) {
                throw new IllegalArgumentException("ends early: " + text);
            }
            return text.charAt(at);
        }

        private void expect(char wanted) {
            if (peek() != wanted) {
                throw new IllegalArgumentException("no '" + wanted + "' at " + at + " of " + text);
            }
            at++;
        }
    }
}
