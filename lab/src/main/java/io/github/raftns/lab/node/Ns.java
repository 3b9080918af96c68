package io.github.raftns.lab.node;

import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs the administration tool {@code ns} in a process of its own. Owned by the test thread. */
public final class Ns {
    private static final String MAIN = "io.github.raftns.cli.NsMain";
    /** Longer than the tool itself waits for a change, so that it can say what it waited for. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** For each request, the first of which also loads the tool's classes, on cores that three tests share. */
    private static final String REQUEST_TIMEOUT = "20s";

    private Ns() {}

    /** Whether all nodes of a cluster hold, have on disk and answer from the same state. */
    public static ChildExit verifyDeep(Lab lab, RaftnsCluster cluster) throws InterruptedException {
        return run(lab, cluster, "verify", "--deep");
    }

    /** One command to its end. */
    public static ChildExit run(Lab lab, RaftnsCluster cluster, String... command) throws InterruptedException {
        String addresses =
                cluster.nodes().stream().map(node -> node.address().toString()).collect(Collectors.joining(","));
        ChildProcess child = start(lab, addresses, command);
        int code = child.awaitExit(TIMEOUT);
        return new ChildExit(code, String.join("\n", child.output().lines()));
    }

    /** Starts a command for these servers, and does not wait. */
    public static ChildProcess start(Lab lab, String addresses, String... command) {
        Path home = lab.directory("ns");
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of("--address", addresses, "--timeout", REQUEST_TIMEOUT));
        return lab.start("ns-" + command[0], home, program(home, words), Map.of());
    }

    static JavaProgram program(Path home, List<String> arguments) {
        List<String> flags = new ArrayList<>(TestJvm.productFlags());
        flags.addAll(List.of("-Xmx128m", "-Duser.home=" + home));
        return new JavaProgram(TestJvm.classPath(), flags, MAIN, arguments);
    }
}
