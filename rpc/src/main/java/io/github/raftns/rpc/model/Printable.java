package io.github.raftns.rpc.model;

import java.util.List;

/**
 * Makes text that somebody sent fit to be shown in one line, in a log or on a terminal: what would end the line, steer
 * the terminal or turn the direction of writing is shown as its escape. Not meant to be read back.
 */
public final class Printable {
    private static final int EXCERPT_LENGTH_MAX = 200;

    private Printable() {}

    /** The whole text, escaped. */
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

    /**
     * The same of the first 200 characters, and three dots in place of the others: megabytes do not get into a log by
     * it.
     */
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
        return !text.isEmpty()
                && text.chars()
                        .noneMatch(c -> Character.isSpaceChar(c) || isSteering((char) c) || "=\"'\\".indexOf(c) >= 0);
    }

    /** Whether the character does something instead of being shown. */
    public static boolean isSteering(char c) {
        return Character.isISOControl(c)
                || c == '\u2028' // line and paragraph separators
                || c == '\u2029'
                || c == '\u200e' // marks, embeddings, overrides and isolates of bidirectional text
                || c == '\u200f'
                || (c >= '\u202a' && c <= '\u202e')
                || (c >= '\u2066' && c <= '\u2069');
    }

    /** As in Java and JSON: a backslash, u, and four digits. */
    public static String escape(char c) {
        return String.format("\\u%04x", (int) c);
    }
}
