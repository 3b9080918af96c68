package io.github.raftns.cli.cluster;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FileProblems;
import io.github.raftns.rpc.time.SystemTime;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Starts, finds and ends the process of one node. The file {@code pid} holds the process's id and its start time, so
 * that a process that has only inherited the id is never signalled.
 *
 * @param index its number in the cluster, from 1
 * @param home its working directory
 */
record LocalNode(int index, Path home) {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Describes the process of a node that runs or is paused. */
    record Running(ProcessHandle handle, boolean isPaused) {
        long pid() {
            return handle.pid();
        }

        /** Sends a signal that {@link ProcessHandle} lacks, and returns whether that was possible. */
        boolean signal(String name) throws IOException {
            Process kill = new ProcessBuilder("bash", "-c", "kill -s " + name + " " + pid())
                    .redirectError(Redirect.DISCARD)
                    .start();
            return kill.onExit().join().exitValue() == 0;
        }
    }

    /**
     * Holds what {@code /proc} says of a process. {@link ProcessHandle} does not tell a paused process, takes one that
     * nobody has reaped for alive, and gives a start time that changes when the clock is set.
     */
    private record Stat(String state, String ticksFromBootToStart) {
        static Optional<Stat> of(long pid) {
            return text(Path.of("/proc", Long.toString(pid), "stat"))
                    .map(line -> line.substring(line.lastIndexOf(") ") + 2).split(" ", -1)) // behind the name
                    .map(fields -> new Stat(fields[0], fields[19]));
        }
    }

    String name() {
        return "node " + index;
    }

    Path configuration() {
        return home.resolve("node.properties");
    }

    Path log() {
        return home.resolve("node.log");
    }

    /** Starts the node with the commands that {@code bin/cluster} has composed. They keep the id of the process. */
    Process launch(List<String> options) throws CliFailure, IOException {
        Stream<String> command = Stream.of(
                "bash",
                "-c",
                "eval \"$CLUSTER_NODE_SCRIPT\"",
                "node",
                "-c",
                configuration().toString());
        Process process = new ProcessBuilder(
                        Stream.concat(command, options.stream()).toList())
                .directory(home.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectOutput(Redirect.appendTo(log().toFile()))
                .redirectErrorStream(true)
                .start();
        String start = Stat.of(process.pid()).map(Stat::ticksFromBootToStart).orElse("0"); // it may have ended
        try {
            Files.writeString(pidFile(), process.pid() + " " + start + "\n");
        } catch (IOException refused) {
            process.destroy(); // no later command would find it
            throw new CliFailure(
                    pidFile() + " cannot be written: " + FileProblems.text(refused) + "; " + name() + " was stopped");
        }
        return process;
    }

    Optional<Running> process() {
        String[] recorded = text(pidFile()).orElse("").strip().split(" ", -1);
        if (recorded.length != 2 || !recorded[0].matches("[0-9]{1,9}")) {
            return Optional.empty();
        }
        return ProcessHandle.of(Long.parseLong(recorded[0]))
                .flatMap(handle -> Stat.of(handle.pid())
                        .filter(stat -> stat.ticksFromBootToStart().equals(recorded[1]))
                        .filter(stat -> !stat.state().matches("[ZX]"))
                        .map(stat -> new Running(handle, stat.state().matches("[Tt]"))));
    }

    /** Sends SIGTERM if the node runs. A paused node acts on it only after SIGCONT. */
    void askToEnd() throws CliFailure, IOException {
        Optional<Running> running = process();
        if (running.isEmpty()) {
            return;
        }
        if (!running.get().handle().destroy() && process().isPresent()) {
            throw new CliFailure("process " + running.get().pid() + " of " + name() + " cannot be stopped");
        }
        running.get().signal("CONT");
    }

    /** Waits until the node has ended, and kills it if that takes too long. */
    void awaitEnd(Terminal terminal) throws CliFailure, IOException {
        Optional<Running> running = process();
        if (running.isPresent()
                && !await(running.get(), STOP_TIMEOUT, () -> process().isEmpty())) {
            String subject = name() + " (process " + running.get().pid() + ")";
            terminal.err().println(subject + " did not stop within " + STOP_TIMEOUT.toSeconds() + " s and is killed");
            running.get().handle().destroyForcibly();
            if (!await(running.get(), SIGNAL_TIMEOUT, () -> process().isEmpty())) {
                throw new CliFailure(subject + " is still there " + SIGNAL_TIMEOUT.toSeconds() + " s after SIGKILL");
            }
        }
        Files.deleteIfExists(pidFile());
    }

    /** Waits for SIGSTOP to take effect, which it does when the threads of the process next run. */
    void awaitPause(Running running) throws CliFailure {
        String subject = "process " + running.pid() + " of " + name();
        if (!await(
                running, SIGNAL_TIMEOUT, () -> process().map(Running::isPaused).orElse(true))) {
            throw new CliFailure(subject + " has not stopped within " + SIGNAL_TIMEOUT.toSeconds() + " s");
        }
        if (process().isEmpty()) {
            throw new CliFailure(subject + " ended");
        }
    }

    /** Returns whether the condition holds in time. It is checked at intervals, and when the process ends. */
    private static boolean await(Running running, Duration timeout, BooleanSupplier condition) {
        long deadline = SystemTime.CLOCK.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (SystemTime.CLOCK.nanoTime() - deadline >= 0) {
                return false;
            }
            running.handle()
                    .onExit()
                    .completeOnTimeout(null, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        return true;
    }

    private Path pidFile() {
        return home.resolve("pid");
    }

    /** Returns nothing if the file cannot be read, as when its process has ended. */
    private static Optional<String> text(Path file) {
        try {
            return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .filter(text -> !text.isEmpty());
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
