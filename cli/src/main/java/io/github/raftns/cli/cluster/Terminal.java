package io.github.raftns.cli.cluster;

import io.github.raftns.rpc.model.Printable;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/**
 * Prints the results and failures of {@code bin/cluster}, in UTF-8 as {@code ns} does. Any thread.
 *
 * @param program the name by which the user has called the script
 */
record Terminal(String program, PrintWriter out, PrintWriter err) {
    Terminal(String program) {
        this(
                program,
                new PrintWriter(System.out, true, StandardCharsets.UTF_8),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8));
    }

    void print(String line) {
        out.println(line);
    }

    void fail(String reason) {
        err.println(program + ": " + Printable.of(reason));
    }
}
