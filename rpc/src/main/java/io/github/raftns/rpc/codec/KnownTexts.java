package io.github.raftns.rpc.codec;

import java.nio.charset.StandardCharsets;

/** Returns shared strings for texts that recur in headers, so that none is allocated for them. Any thread. */
final class KnownTexts {
    private static final int PLACES = 128;

    private final String[] known = new String[PLACES]; // indexed by a hash of length and first character

    /** @param texts must not be empty strings; of two with the same hash, only the last is shared */
    KnownTexts(String... texts) {
        for (String text : texts) {
            known[place(text.length(), text.charAt(0))] = text;
        }
    }

    /** Returns the string for these ASCII bytes, which is the shared one if it is known. */
    String text(byte[] bytes, int from, int length) {
        String candidate = length == 0 ? "" : known[place(length, bytes[from])];
        return candidate != null && isAt(candidate, bytes, from, length)
                ? candidate
                : new String(bytes, from, length, StandardCharsets.ISO_8859_1);
    }

    private static boolean isAt(String candidate, byte[] bytes, int from, int length) {
        if (candidate.length() != length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (candidate.charAt(i) != bytes[from + i]) {
                return false;
            }
        }
        return true;
    }

    private static int place(int length, int first) {
        return (length * 31 + first) & (PLACES - 1);
    }
}
