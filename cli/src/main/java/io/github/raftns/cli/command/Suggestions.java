package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.NearNames;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Suggests known names for a mistyped one. */
public final class Suggestions {
    private static final int SHOWN_MAX = 3;

    private Suggestions() {}

    /** Returns a filter for the wanted name, or for all names if none is given. An unknown name is a failure. */
    static Predicate<String> filter(String kind, Optional<String> wanted, Stream<String> known) throws CliFailure {
        if (wanted.isEmpty()) {
            return any -> true;
        }
        List<String> names = known.distinct().toList();
        if (!names.contains(wanted.get())) {
            throw new CliFailure("there is no " + kind + " '" + wanted.get() + "'" + question(wanted.get(), names));
        }
        return wanted.get()::equals;
    }

    /** Returns the end of a message about an unknown name, which is empty if no known name is near. */
    public static String question(String typed, Collection<String> known) {
        return question(near(typed, known));
    }

    /** Returns the end of a message that offers these names, which is empty if there are none. */
    public static String question(List<String> names) {
        return names.isEmpty() ? "" : "; did you mean '" + String.join("' or '", names) + "'?";
    }

    public static List<String> near(String typed, Collection<String> known) {
        return Stream.concat(
                        NearNames.of(typed, known.stream(), SHOWN_MAX).stream(),
                        known.stream().filter(name -> !typed.isEmpty() && name.startsWith(typed)))
                .distinct()
                .limit(SHOWN_MAX)
                .toList();
    }
}
