package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.Drivers;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockHome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs many stock {@code mqadmin} commands in one process, because a process for each would take seconds.
 * {@code LabAdmin} explains the prefixes "until" and "unless". Owned by the test thread.
 */
final class AdminBatch {
    private static final Duration COMMAND_MAX = Duration.ofSeconds(20);

    private final int commands;
    private final ChildProcess child;

    private AdminBatch(int commands, ChildProcess child) {
        this.commands = commands;
        this.child = child;
    }

    /**
     * What a command printed and how it ended: {@code returned}, {@code unfinished}, or {@code threw} and the class.
     *
     * @param lines of both its output streams
     */
    record Answer(List<String> lines, String end) {}

    /**
     * Starts it; does not wait.
     *
     * @param home a directory of the batch's own
     * @param commands each as its words, none of which holds a tab
     */
    static AdminBatch start(Lab lab, RocketmqVersion version, Path home, List<List<String>> commands)
            throws InterruptedException {
        StockHome.addLogbackFiles(home);
        Path file = home.resolve("commands");
        try {
            Files.write(
                    file,
                    commands.stream().map(words -> String.join("\t", words)).toList());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        JavaProgram program = new JavaProgram(
                Drivers.classPath(version),
                StockHome.flags(version, home, "256m"),
                Drivers.mainClass("LabAdmin"),
                List.of(file.toString(), Long.toString(COMMAND_MAX.toSeconds())));
        return new AdminBatch(
                commands.size(), lab.start("mqadmin-" + version.number(), home, program, StockHome.environment(home)));
    }

    /** Waits for the end of all commands; an answer for each. */
    List<Answer> awaitAnswers(Duration timeout) throws InterruptedException {
        child.awaitLine("the end of all commands", "DONE"::equals, timeout);
        List<Answer> all = new ArrayList<>();
        List<String> current = new ArrayList<>();
        for (String line : child.output().lines()) {
            if (line.startsWith("BEGIN ")) {
                current = new ArrayList<>();
            } else if (line.startsWith("|")) {
                current.add(line.substring(1));
            } else if (line.startsWith("END ")) {
                all.add(new Answer(current, line.split(" ", 3)[2]));
            }
        }
        assertThat(all).as("commands that have ended").hasSize(commands);
        return all;
    }
}
