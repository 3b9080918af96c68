package io.github.raftns.cli.topics;

import java.util.Collection;
import java.util.stream.Collectors;

/** Formats counts and lists of names, so that a line stays short however large the cluster is. */
public final class Phrases {
    private static final int NAMES_SHOWN = 5;

    private Phrases() {}

    /** Returns a text such as {@code 1 topic} or {@code 2 topics}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Returns a text such as {@code a, b, c, d, e and 7 more}. */
    public static String some(Collection<?> names) {
        return names.stream().limit(NAMES_SHOWN).map(Object::toString).collect(Collectors.joining(", "))
                + (names.size() > NAMES_SHOWN ? " and " + (names.size() - NAMES_SHOWN) + " more" : "");
    }
}
