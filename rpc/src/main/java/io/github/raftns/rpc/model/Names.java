package io.github.raftns.rpc.model;

/**
 * Checks names, addresses and other text that arrive from outside. Request decoding and the value types apply the same
 * rules.
 */
public final class Names {
    /** The limit in characters. It bounds a row, and is far above what brokers use (topics: 127, retry: 262). */
    public static final int LENGTH_MAX = 512;

    private Names() {}

    static void check(String what, String value) {
        if (value == null || value.isBlank()) {
            throw new IllegalArgumentException(what + " is missing or blank");
        }
        checkText(what, value);
    }

    /**
     * Checks that the text is within the length limit and can be encoded as UTF-8. An unpaired surrogate would become a
     * question mark in the Raft log, so two different names could become equal.
     *
     * @param value may be null
     * @throws IllegalArgumentException with {@code what} and the reason
     */
    public static void checkText(String what, String value) {
        checkText(what, value, LENGTH_MAX);
    }

    static void checkText(String what, String value, int lengthMax) {
        if (value == null) {
            return;
        }
        if (value.length() > lengthMax) {
            throw new IllegalArgumentException(
                    what + " has " + value.length() + " characters, at most " + lengthMax + " are accepted");
        }
        for (int i = 0; i < value.length(); i++) {
            if (Character.isSurrogate(value.charAt(i))) {
                if (i + 1 == value.length() || !Character.isSurrogatePair(value.charAt(i), value.charAt(i + 1))) {
                    throw new IllegalArgumentException(what + " holds half a surrogate pair");
                }
                i++;
            }
        }
    }
}
