package io.github.raftns.cli;

import io.github.raftns.client.testing.Waits;
import io.github.raftns.testkit.FreePorts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** One run of {@code ns} and what came of it. */
record Ns(int code, String out, String err) {
    private static final int UNUSED_PORT = FreePorts.one();

    /**
     * Runs the command. The default addresses are replaced by a port that this JVM has reserved, and the default
     * timeout by one that a loaded machine does not reach.
     */
    static Ns run(String... given) {
        List<String> all = new ArrayList<>(Arrays.asList(given));
        if (!all.contains("--address")) {
            all.addAll(List.of("--address", "127.0.0.1:" + UNUSED_PORT));
        }
        boolean fallsBackToHttp = all.contains("recover") || all.containsAll(List.of("member", "list"));
        if (fallsBackToHttp && !all.contains("--http")) {
            all.addAll(List.of("--http", "127.0.0.1:" + UNUSED_PORT));
        }
        if (!all.contains("--timeout")) {
            all.addAll(List.of("--timeout", Waits.LIMIT_SECONDS + "s"));
        }
        return exactly(all.toArray(new String[0]));
    }

    /** Runs the command with no option added. The test must own every port that it can reach. */
    static Ns exactly(String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = NsMain.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
        return new Ns(code, out.toString(), err.toString());
    }

    /** With the nodes' addresses. */
    static Ns ask(List<FakeNode> nodes, String... args) {
        List<String> all = new ArrayList<>(Arrays.asList(args));
        all.add("--address");
        all.add(nodes.stream().map(FakeNode::address).collect(Collectors.joining(",")));
        return run(all.toArray(new String[0]));
    }

    /** Returns the parser, for tests that run no command. */
    static CommandLine parser() {
        return NsMain.commandLine(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));
    }

    List<String> lines() {
        return out.lines().toList();
    }
}
