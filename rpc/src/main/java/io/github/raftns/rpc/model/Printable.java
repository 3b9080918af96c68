package io.github.raftns.rpc.model;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Escapes untrusted text for one line of a log or a terminal. It escapes the characters that would end the line,
 * control the terminal or change the direction of writing. The result may be ambiguous, so only {@link
 * #resolve} takes it back, among known names.
 */
public final class Printable {
    private static final int EXCERPT_LENGTH_MAX = 200;
    private static final Pattern ESCAPE = Pattern.compile("\\\\u([0-9a-f]{4})");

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

    /** Returns whether the text may be the printed form of another. */
    public static boolean hasEscape(String text) {
        return !unescaped(text).equals(text);
    }

    /** Returns the text with a character in place of each escape that {@link #of} may have written. */
    public static String unescaped(String text) {
        return ESCAPE.matcher(text).replaceAll(escape -> {
            char c = (char) Integer.parseInt(escape.group(1), 16);
            return Matcher.quoteReplacement(isSteering(c) ? String.valueOf(c) : escape.group());
        });
    }

    /** Returns the typed name if it is known, or else the only known name that is printed like it. */
    public static Optional<String> resolve(String typed, Collection<String> known) {
        if (known.contains(typed)) {
            return Optional.of(typed);
        }
        List<String> alike =
                known.stream().filter(name -> of(name).equals(typed)).distinct().toList();
        return alike.size() == 1 ? Optional.of(alike.getFirst()) : Optional.empty();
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
