package io.github.raftns.bench.scenario;

/** Measures one benchmark, on servers that it starts and ends itself. */
public interface Scenario {
    /** Returns the name by which the command line selects it. */
    String name();

    /** Returns the words with which its rows in the table begin. */
    String title();

    Rounds run(Setup setup) throws InterruptedException;
}
