package io.github.raftns.cli.command.address;

import io.github.raftns.cli.command.CliFailure;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Identifies the place of a mapping in the input.
 *
 * @param prefix starts each message about the mapping, like {@code "addresses.txt:3: "}
 * @param number of the line, or of the entry in JSON
 */
record InputPlace(String prefix, int number) {
    /** Stands for a command's arguments, and for problems that concern no single line. It sorts after all lines. */
    static final InputPlace NONE = new InputPlace("", Integer.MAX_VALUE);

    /** Describes something that is wrong at a place. */
    record Problem(InputPlace place, String text) {
        /** @throws CliFailure with all problems, in the order of their lines */
        static void requireNone(Stream<Problem> problems) throws CliFailure {
            CliFailure.requireNone(problems.sorted(
                            Comparator.comparingInt(problem -> problem.place().number()))
                    .map(Problem::message)
                    .toList());
        }

        String message() {
            return place.prefix() + text;
        }
    }

    Problem problem(String text) {
        return new Problem(this, text);
    }
}
