package io.github.raftns.rpc.codec;

/** Lists the two ways in which a NameServer writes a body. */
public enum BodyDialect {
    /**
     * The format that stock has always written: integer keys without quotation marks, and text in UTF-8. It is not
     * valid JSON, but old clients need it.
     */
    LEGACY,
    /**
     * Standard JSON in ASCII: every key in quotation marks, other characters as {@code \}{@code uXXXX}, a solidus
     * escaped.
     */
    STANDARD;

    public static BodyDialect of(boolean standardJson) {
        return standardJson ? STANDARD : LEGACY;
    }
}
