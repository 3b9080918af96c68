package io.github.raftns.e2e.containers;

import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Assertions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs commands with Bash in a directory that has the checkout's files for containers. The test's output gets each command
 * with its time and what it printed.
 */
final class Shell implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Shell.class);
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(10);

    private final Lab lab;
    private final Path directory;
    private final Deque<String> cleanUps = new ArrayDeque<>();

    Shell(String name) throws InterruptedException {
        lab = Lab.open(name, Duration.ofHours(1));
        directory = lab.directory("checkout");
        run("""
        copy=$PWD && cd "$1"
        cp -R --parents Dockerfile .dockerignore dist/target/*.tar.gz agent/target/*.jar deploy "$copy"
        cp -R --parents examples/compose.yaml examples/kubernetes etc/monitoring "$copy"
        cp e2e/src/test/resources/containers/* "$copy"
        """, TestJvm.projectDirectory());
    }

    /** Waits for something that takes commands to find out. It asks seldom, since some of them start a JVM. */
    static ConditionFactory eventually(String what) {
        return Awaitility.await(what)
                .atMost(Duration.ofMinutes(5))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2));
    }

    Lab lab() {
        return lab;
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    /**
     * Returns what the commands print, and fails the test if one of them fails.
     *
     * @param arguments become {@code $1} and so on
     */
    String run(String commands, Object... arguments) throws InterruptedException {
        List<String> words = new ArrayList<>(List.of("env", "--chdir=" + directory, "REGISTRY=" + Images.REGISTRY));
        words.addAll(List.of("timeout", COMMAND_TIMEOUT.toSeconds() + "s", "bash", "-ec", commands, "bash"));
        Stream.of(arguments).map(Object::toString).forEach(words::add);
        LOG.info("{} {}", commands, List.of(arguments));
        try {
            String output = Command.run(words).strip();
            LOG.info("{}", output);
            return output;
        } catch (IllegalStateException failure) {
            LOG.info("{}", failure.getMessage());
            throw new AssertionError(failure.getMessage(), failure);
        }
    }

    /** Has these commands run at the end, before those that were given earlier. */
    void atClose(String commands) {
        cleanUps.push(commands);
    }

    @Override
    public void close() throws IOException {
        try (lab) {
            Assertions.assertAll(cleanUps.stream().map(commands -> () -> run(commands)));
        }
    }
}
