package io.github.raftns.lab.node;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs the node's main class for a command that is expected to exit by itself, and keeps its two output streams apart.
 * Owned by the test thread.
 */
public final class NodeRun {
    private final ChildProcess child;
    private final Path errors;

    private NodeRun(ChildProcess child, Path errors) {
        this.child = child;
        this.errors = errors;
    }

    /** Starts it; does not wait. */
    public static NodeRun start(Lab lab, String name, Path home, String... arguments) {
        Path errors = lab.directory("errors").resolve(name + ".err.log");
        return new NodeRun(lab.startApart(name, home, NodeProgram.of(home, arguments), errors), errors);
    }

    /** The exit code, once it has ended. */
    public int code(Duration timeout) throws InterruptedException {
        return child.awaitExit(timeout);
    }

    /** What it printed on standard output so far. */
    public List<String> out() {
        return child.output().lines();
    }

    /** What it printed on standard error so far. */
    public List<String> err() {
        try {
            return Files.readAllLines(errors);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
