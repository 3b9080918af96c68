package io.github.raftns.rpc.model;

import java.util.List;

/**
 * Escapes untrusted text for one line of a log or a terminal. It escapes the characters that would end the line,
 * control the terminal or change the direction of writing. The result is not meant to be parsed.
 */
public final class Printable {
    private static final int EXCERPT_LENGTH_MAX = 200;

    private Printable() {}

    /** Returns the whole text, escaped. */
    public static String of(String text) {
        int clean = 0;
        while (clean < text.length() && !isSteering(text.charAt(clean))) {
            clean++;
        }
        if (clean == text.length()) {
            return text;
        }
        StringBuilder line = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isSteering(c)) {
                line.append(escape(c));
            } else {
                line.append(c);
            }
        }
        return line.toString();
    }

    /** Returns the first 200 characters, escaped, and "..." for the rest, so that a log line stays short. */
    public static String excerpt(String text) {
        return text.length() <= EXCERPT_LENGTH_MAX ? of(text) : of(text.substring(0, EXCERPT_LENGTH_MAX)) + "...";
    }

    /** Returns the text in double quotes, for a field of a log event. Nothing in it can end the line or the field. */
    public static String quoted(String text) {
        return '"' + of(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    /** Returns a value for a field of a log event: {@link #quoted}, unless each name in it is an ordinary word. */
    public static String field(Object value) {
        String text = String.valueOf(value);
        boolean ordinary = value instanceof BrokerIdentity broker
                ? areWords(List.of(broker.cluster(), broker.name(), broker.address()))
                : isWord(text);
        return ordinary ? text : quoted(text);
    }

    /** Returns a list for a field of a log event, as {@code [a, b]}. It is quoted unless all values are ordinary words. */
    public static String listField(List<?> values) {
        String text = values.toString();
        return areWords(values) ? text : quoted(text);
    }

    private static boolean areWords(List<?> values) {
        return values.stream().map(String::valueOf).allMatch(Printable::isWord);
    }

    private static boolean isWord(String text) {
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (Character.isSpaceChar(c) || isSteering(c) || "=\"'\\".indexOf(c) >= 0) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    /** Returns whether the character controls the display and is not shown itself. */
    public static boolean isSteering(char c) {
        return Character.isISOControl(c)
                || c == '\u2028' // line and paragraph separators
                || c == '\u2029'
                || c == '\u200e' // marks, embeddings, overrides and isolates of bidirectional text
                || c == '\u200f'
                || (c >= '\u202a' && c <= '\u202e')
                || (c >= '\u2066' && c <= '\u2069');
    }

    /** Returns the escape of Java and JSON: a backslash, u and four digits. */
    public static String escape(char c) {
        return String.format("\\u%04x", (int) c);
    }
}
