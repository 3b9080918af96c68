package io.github.raftns.namesrv.config;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Suggests the known key that a mistyped one most likely stands for. */
final class NearestWord {
    /** What is longer was not mistyped, and comparing takes time in proportion. */
    private static final int LENGTH_MAX = 64;

    /** One edit in so many characters, and one more, are a slip; with more of them it is another word. */
    private static final int CHARACTERS_AN_EDIT = 4;

    private NearestWord() {}

    /** Returns the suggestion to append to an "unknown key" message, or an empty string when no key is close. */
    static String hint(String typed, Collection<String> words) {
        return to(typed, words)
                .map(nearest -> "; the nearest known one is " + nearest)
                .orElse("");
    }

    /**
     * The word with the fewest edits to it, upper and lower case being the same; the first of equals; empty when none
     * is near.
     */
    private static Optional<String> to(String typed, Collection<String> words) {
        String start = typed.substring(0, Math.min(typed.length(), LENGTH_MAX)).toLowerCase(Locale.ROOT);
        String nearest = "";
        int fewest = Integer.MAX_VALUE;
        for (String word : words) {
            int edits = edits(start, word.toLowerCase(Locale.ROOT));
            if (edits < fewest) {
                fewest = edits;
                nearest = word;
            }
        }
        int slips = 1 + Math.min(start.length(), nearest.length()) / CHARACTERS_AN_EDIT;
        return fewest <= slips ? Optional.of(nearest) : Optional.empty();
    }

    /** Levenshtein distance, two rows at a time. */
    private static int edits(String from, String to) {
        int[] above = new int[to.length() + 1];
        for (int column = 0; column <= to.length(); column++) {
            above[column] = column;
        }
        for (int row = 1; row <= from.length(); row++) {
            int[] current = new int[to.length() + 1];
            current[0] = row;
            for (int column = 1; column <= to.length(); column++) {
                int change = from.charAt(row - 1) == to.charAt(column - 1) ? 0 : 1;
                current[column] =
                        Math.min(Math.min(above[column] + 1, current[column - 1] + 1), above[column - 1] + change);
            }
            above = current;
        }
        return above[to.length()];
    }
}
