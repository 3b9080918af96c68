package io.github.raftns.bench.scenario;

import java.util.Locale;
import java.util.Optional;

/** Measures one benchmark, on servers that it starts and ends itself. */
public interface Scenario {
    /** Returns the name by which the command line selects it. */
    String name();

    /** Returns the words with which its rows in the table begin. */
    String title();

    /** Names the part of its subcommand that it belongs to, if that part has its own tables and result file. */
    default Optional<String> part() {
        return Optional.empty();
    }

    Rounds run(Setup setup) throws InterruptedException;

    /** Returns a name such as {@code outage-broker-hangs}. */
    static String nameOf(String prefix, Enum<?> event) {
        return prefix + "-" + event.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
