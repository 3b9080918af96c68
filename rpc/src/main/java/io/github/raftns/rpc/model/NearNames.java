package io.github.raftns.rpc.model;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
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

    private static final int SHOWN_MAX = 3;

    /** RocketMQ takes a comment in a broker's file for a part of the value, as in {@code broker-b # spare}. */
    private static final Pattern COMMENT = Pattern.compile("(?s)\\s*(#.*)?");

    private record Candidate(String name, int distance) {}

    private NearNames() {}

    /**
     * Returns at most {@code limit} names, ignoring case. First come those that only add a comment to the typed name,
     * then those that are a few edits away, and then the others that begin with it. Equally near ones are sorted.
     * A namespace, as in {@code prod%orders}, counts as one edit if the rest is equal.
     */
    public static List<String> of(String typed, Stream<String> known, int limit) {
        return nearest(typed, known, true).limit(limit).toList();
    }

    /** Returns the few names that a message offers. */
    public static List<String> of(String typed, Collection<String> known) {
        return of(typed, known.stream().distinct(), SHOWN_MAX);
    }

    /** Returns the nearest name that is a few edits away, for a caller that must not take a prefix for a typo. */
    public static Optional<String> ofTypo(String typed, Collection<String> known) {
        return nearest(typed, known.stream(), false).findFirst();
    }

    /** Returns the end of a message about an unknown name, which is empty if no known name is near. */
    public static String question(String typed, Collection<String> known) {
        return question(of(typed, known));
    }

    /** Returns the end of a message that offers these names, which is empty if there are none. */
    public static String question(List<String> names) {
        return names.isEmpty() ? "" : "; did you mean '" + String.join("' or '", names) + "'?";
    }

    private static Stream<String> nearest(String typed, Stream<String> known, boolean withLonger) {
        String wanted = comparable(typed);
        return known.<Candidate>mapMulti((name, near) -> distance(wanted, comparable(name), withLonger)
                        .ifPresent(distance -> near.accept(new Candidate(name, distance))))
                .sorted(Comparator.comparingInt(Candidate::distance).thenComparing(Candidate::name))
                .map(Candidate::name);
    }

    /** Returns nothing if the other name is not near. */
    private static OptionalInt distance(String wanted, String other, boolean withLonger) {
        boolean begins = withLonger && !wanted.isEmpty() && other.startsWith(wanted);
        if (begins && COMMENT.matcher(other.substring(wanted.length())).matches()) {
            return OptionalInt.of(0);
        }
        int allowed = 1 + Math.min(wanted.length(), other.length()) / CHARACTERS_PER_EDIT;
        int edits = edits(wanted, other, allowed);
        String bare = withoutNamespace(wanted);
        if (bare.equals(withoutNamespace(other))) {
            return OptionalInt.of(Math.min(edits, (bare.equals(wanted) ? 0 : 1) + (bare.equals(other) ? 0 : 1)));
        }
        if (edits <= allowed) {
            return OptionalInt.of(edits);
        }
        return begins ? OptionalInt.of(Integer.MAX_VALUE) : OptionalInt.empty();
    }

    /** A name that begins with the separator, as that of a retry topic does, has no namespace there. */
    private static String withoutNamespace(String name) {
        int separator = name.indexOf('%');
        return separator > 0 ? name.substring(separator + 1) : name;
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
