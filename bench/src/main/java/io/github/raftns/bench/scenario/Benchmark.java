package io.github.raftns.bench.scenario;

import java.util.Map;
import java.util.Optional;

/** Measures something on servers that it starts and ends itself. */
public interface Benchmark {
    /** Returns the name by which the command line selects it. */
    String name();

    /** Returns the words with which its rows in the table begin. */
    String title();

    /** Names the part of its subcommand that it belongs to, if that part has its own tables and result file. */
    default Optional<String> part() {
        return Optional.empty();
    }

    /** Returns its results, by names that begin with its own. */
    Map<String, Rounds> measure(Setup setup) throws InterruptedException;
}
