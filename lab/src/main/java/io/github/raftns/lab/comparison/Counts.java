package io.github.raftns.lab.comparison;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds how many sends or messages of some {@link Traffic} went wrong in each way. */
public record Counts(int acknowledged, Map<Kind, Integer> byKind) {
    /** Lists the ways. {@link Traffic} defines each. */
    public enum Kind {
        FAILED,
        SLOW,
        LOST,
        REPEATED,
        REORDERED,
        LATE
    }

    public int of(Kind kind) {
        return byKind.getOrDefault(kind, 0);
    }

    @Override
    public String toString() {
        return Stream.of(Kind.values())
                .filter(kind -> of(kind) > 0)
                .map(kind -> ", " + of(kind) + " " + kind.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining("", "(" + acknowledged + " acknowledged", ")"));
    }
}
