package io.github.raftns.rpc.model;

import java.util.List;
import java.util.regex.Pattern;

/** Splits a list of addresses or names as people type it in a file, an option or a variable. */
public final class ListText {
    /** Includes the full-width comma and semicolon and the enumeration comma, which Chinese input methods produce. */
    private static final Pattern SEPARATORS = Pattern.compile("[,;\\uff0c\\uff1b\\u3001\\s\\h\"'\\u201c\\u201d]+");

    private static final Pattern SPACED_PUNCTUATION = Pattern.compile("\\h*([=:])\\h*");

    private ListText() {}

    /**
     * Returns the items in their order. Commas, semicolons and white space separate them, except for spaces next to
     * {@code =} or {@code :}, which belong inside an item and are dropped. Quotes and empty items are dropped too.
     */
    public static List<String> items(String text) {
        return SEPARATORS
                .splitAsStream(SPACED_PUNCTUATION.matcher(text).replaceAll("$1"))
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
