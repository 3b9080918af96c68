package io.github.raftns.rpc.model;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Finds the known names that a mistyped one may stand for. All suggestions of nodes and of {@code ns} come from here.
 * The edit distance is computed by hand, because neither the JDK nor a library of this module offers one.
 */
public final class NearNames {
    /** Only this many leading characters are compared, which bounds the cost of a comparison. */
    private static final int LENGTH_MAX = 255;

    /** A near name may differ by one edit, plus one more for every four characters. */
    private static final int CHARACTERS_PER_EDIT = 4;

    private record Candidate(String name, int edits) {}

    private NearNames() {}

    /**
     * Returns at most {@code limit} of the names that are a few edits away, ignoring case. The nearest comes first,
     * and equally near ones are sorted.
     */
    public static List<String> of(String typed, Stream<String> known, int limit) {
        String wanted = comparable(typed);
        return known.<Candidate>mapMulti((name, near) -> {
                    String other = comparable(name);
                    int allowed = 1 + Math.min(wanted.length(), other.length()) / CHARACTERS_PER_EDIT;
                    int edits = edits(wanted, other, allowed);
                    if (edits <= allowed) {
                        near.accept(new Candidate(name, edits));
                    }
                })
                .sorted(Comparator.comparingInt(Candidate::edits).thenComparing(Candidate::name))
                .limit(limit)
                .map(Candidate::name)
                .toList();
    }

    private static String comparable(String name) {
        return name.substring(0, Math.min(name.length(), LENGTH_MAX)).toLowerCase(Locale.ROOT);
    }

    /** Returns the Levenshtein distance, or any greater number once it is certain to exceed {@code allowed}. */
    private static int edits(String from, String to, int allowed) {
        if (Math.abs(from.length() - to.length()) > allowed) {
            return allowed + 1;
        }
        int[] distances = new int[to.length() + 1];
        for (int column = 0; column <= to.length(); column++) {
            distances[column] = column;
        }
        for (int row = 1; row <= from.length(); row++) {
            int diagonal = distances[0];
            distances[0] = row;
            int least = row;
            for (int column = 1; column <= to.length(); column++) {
                int replaced = diagonal + (from.charAt(row - 1) == to.charAt(column - 1) ? 0 : 1);
                diagonal = distances[column];
                distances[column] = Math.min(replaced, 1 + Math.min(diagonal, distances[column - 1]));
                least = Math.min(least, distances[column]);
            }
            if (least > allowed) {
                return least;
            }
        }
        return distances[to.length()];
    }
}
