package io.github.raftns.rpc.model;

/** Holds the value of an item of the key-value configuration, which may be empty. */
public record KvValue(String text) {
    /**
     * The most bytes that a value may take in a JSON header, whose 64 KiB must also fit the longest key. The order
     * configuration of 1,000 brokers takes about 20,000. This limit is part of the log format: a node with a smaller
     * one could not read the entries of other nodes.
     */
    public static final int LENGTH_MAX = 59_000;

    /**
     * The size limit for the keys and values of all namespace and item rows. Every node keeps them in memory, and one
     * namespace must fit into one reply. This is enough for the order configuration of 20,000 topics on ten brokers.
     * The limit is part of the log format: nodes of two releases that differ here would diverge.
     */
    public static final int ALL_ITEMS_BYTES_MAX = 4 << 20;

    /** The length of a JSON escape such as {@code \\u0000}. */
    private static final int ESCAPED = 6;

    /** @throws IllegalArgumentException when the text is missing, too long, or holds half a surrogate pair */
    public KvValue {
        if (text == null) {
            throw new IllegalArgumentException("value is missing");
        }
        Names.checkText("value", text, LENGTH_MAX);
        int bytes = text.chars().map(KvValue::bytesInJson).sum();
        if (bytes > LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "value takes " + bytes + " bytes in a header, at most " + LENGTH_MAX + " are accepted");
        }
    }

    /** Returns an upper estimate of the bytes that the character takes in a JSON header. */
    private static int bytesInJson(int character) {
        if (character < ' ') {
            return ESCAPED;
        }
        if (character == '"' || character == '\\' || character == '/') {
            return 2;
        }
        return character < 0x7F ? 1 : character < 0x800 ? 2 : 3;
    }

    @Override
    public String toString() {
        return text;
    }
}
