package io.github.raftns.rpc.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Scans compact ASCII JSON without escapes, faster than a full parser. On any other input, the caller falls back to the
 * full parser. One thread.
 */
final class PlainJson {
    /** The result when the input has no plain number. */
    static final long NONE = Long.MIN_VALUE;

    private static final int DIGITS_MAX = 18;
    private static final int DEPTH_MAX = 16;

    private final byte[] text;
    private final int end;
    private int at;
    private int nameFrom;
    private int nameEnd;

    PlainJson(byte[] text, int from, int length) {
        this.text = text;
        this.at = from;
        this.end = from + length;
    }

    /** Returns the bytes of a field name, for {@link #isNamed}. */
    static byte[] ascii(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }

    boolean isAtEnd() {
        return at == end;
    }

    boolean skip(char expected) {
        if (at < end && text[at] == expected) {
            at++;
            return true;
        }
        return false;
    }

    /** Reads the name of a field and its colon; {@link #isNamed} tells which it was. */
    boolean name() {
        nameFrom = at + 1;
        if (!skipString()) {
            return false;
        }
        nameEnd = at - 1;
        return skip(':');
    }

    boolean isNamed(byte[] name) {
        return Arrays.equals(text, nameFrom, nameEnd, name, 0, name.length);
    }

    /** Reads a string, or returns null if no plain string follows. */
    String string() {
        int from = at + 1;
        return skipString() ? new String(text, from, at - 1 - from, StandardCharsets.ISO_8859_1) : null;
    }

    /** Reads a string like {@link #string()}, but returns the shared instance of a known text. */
    String string(KnownTexts known) {
        int from = at + 1;
        return skipString() ? known.text(text, from, at - 1 - from) : null;
    }

    /** Reads a 32-bit integer, or returns {@link #NONE}. */
    long integer() {
        long number = number();
        return number == (int) number ? number : NONE;
    }

    /** Reads a JSON integer of up to 18 digits, or returns {@link #NONE}. */
    long number() {
        boolean negative = skip('-');
        int from = at;
        long number = 0;
        while (at < end && text[at] >= '0' && text[at] <= '9' && at - from <= DIGITS_MAX) {
            number = number * 10 + text[at] - '0';
            at++;
        }
        int digits = at - from;
        boolean isPlain = digits > 0 && digits <= DIGITS_MAX && (digits == 1 || text[from] != '0');
        return isPlain ? negative ? -number : number : NONE;
    }

    boolean skipValue() {
        return skipValue(0);
    }

    private boolean skipValue(int depth) {
        if (at == end || depth == DEPTH_MAX) {
            return false;
        }
        return switch (text[at]) {
            case '"' -> skipString();
            case '{' -> skipFields(depth);
            case '[' -> skipElements(depth);
            case 't' -> skip("true");
            case 'f' -> skip("false");
            case 'n' -> skipNull();
            default -> number() != NONE;
        };
    }

    private boolean skipFields(int depth) {
        at++;
        if (skip('}')) {
            return true;
        }
        do {
            if (!skipString() || !skip(':') || !skipValue(depth + 1)) {
                return false;
            }
        } while (skip(','));
        return skip('}');
    }

    private boolean skipElements(int depth) {
        at++;
        if (skip(']')) {
            return true;
        }
        do {
            if (!skipValue(depth + 1)) {
                return false;
            }
        } while (skip(','));
        return skip(']');
    }

    boolean skipNull() {
        return skip("null");
    }

    private boolean skip(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (!skip(word.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    boolean skipString() {
        if (!skip('"')) {
            return false;
        }
        for (int next = at; next < end; next++) {
            byte character = text[next];
            if (character == '"') {
                at = next + 1;
                return true;
            } else if (character < ' ' || character == '\\') { // bytes beyond ASCII are negative
                break;
            }
        }
        return false;
    }

    /** Skips the next bytes if they equal the given earlier range of the text. */
    boolean skipRepeated(int from, int to) {
        int behind = at + to - from;
        if (behind <= end && Arrays.equals(text, from, to, text, at, behind)) {
            at = behind;
            return true;
        }
        return false;
    }

    int position() {
        return at;
    }

    void returnTo(int position) {
        at = position;
    }
}
