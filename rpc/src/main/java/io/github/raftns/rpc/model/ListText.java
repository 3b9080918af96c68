package io.github.raftns.rpc.model;

import java.util.List;
import java.util.regex.Pattern;

/** Splits a list of addresses or names as people type it in a file, an option or a variable. */
public final class ListText {
    private static final Pattern SEPARATORS = Pattern.compile("[,;\\s\\h\"']+");
    private static final Pattern SPACED_PUNCTUATION = Pattern.compile("\\h*([=:])\\h*");

    private ListText() {}

    /**
     * Returns the items in their order. Commas, semicolons and white space separate them, except for spaces next to
     * {@code =} or {@code :}, which belong inside an item and are dropped. Quotes and empty items are dropped too.
     *
     * @throws IllegalArgumentException if the text has one of the {@link Lookalikes}, such as a full-width comma
     */
    public static List<String> items(String text) {
        Lookalikes.problem(text).ifPresent(problem -> {
            throw new IllegalArgumentException("the list '" + Printable.excerpt(text) + "' " + problem);
        });
        return SEPARATORS
                .splitAsStream(SPACED_PUNCTUATION.matcher(text).replaceAll("$1"))
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
