package io.github.raftns.cli;

import io.github.raftns.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs {@code bin/cluster} on one directory with {@link FakeNodeMain} in place of a node, and nothing built. */
final class ClusterScript {
    private static final long WAIT_LIMIT_SECONDS = 180;

    private final Path script;
    private final Path directory;
    private final Path scratch;

    /** @param scratch where the output goes; also the working directory, to show that it does not matter */
    ClusterScript(Path script, Path directory, Path scratch) {
        this.script = script;
        this.directory = directory;
        this.scratch = scratch;
    }

    static Path ofProject() {
        return Path.of(System.getProperty("raftns.basedir"), "bin", "cluster");
    }

    /** @param arguments to which {@code --dir} is added */
    Result run(String... arguments) throws IOException, InterruptedException {
        return run(Map.of(), arguments);
    }

    Result run(Map<String, String> variables, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(script.toString()));
        command.addAll(Arrays.asList(arguments));
        command.addAll(List.of("--dir", directory.toString()));
        Path out = Files.createTempFile(scratch, "out", ".txt");
        Path err = Files.createTempFile(scratch, "err", ".txt");
        ProcessBuilder builder = Processes.builder(command)
                .directory(scratch.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        String classPath = System.getProperty("java.class.path");
        builder.environment()
                .putAll(Map.of(
                        "RAFTNS_NS_CLASSPATH",
                        classPath,
                        "RAFTNS_NODE_CLASSPATH",
                        classPath,
                        "RAFTNS_NODE_MAIN",
                        FakeNodeMain.class.getName(),
                        "RAFTNS_HEAP",
                        "64m",
                        "JAVA_HOME",
                        System.getProperty("java.home")));
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            if (!process.waitFor(WAIT_LIMIT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException(command + " did not end within " + WAIT_LIMIT_SECONDS + " s");
            }
        } finally {
            if (process.isAlive()) {
                killWithNodes(process);
            }
        }
        return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
    }

    /** A killed script stops nothing. The nodes of an earlier command are not among its descendants. */
    private void killWithNodes(Process script) {
        List<ProcessHandle> children = script.descendants().toList();
        script.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
        killNodes();
    }

    /** Kills the recorded processes that name this directory, since a process id may have been given out again. */
    void killNodes() {
        for (int index = 1; Files.isDirectory(pidFile(index).getParent()); index++) {
            try {
                Path process = Path.of("/proc", Long.toString(pid(index)));
                if (Files.readString(process.resolve("cmdline")).contains(directory.toString())) {
                    ProcessHandle.of(pid(index)).ifPresent(ProcessHandle::destroyForcibly);
                }
            } catch (IOException notRunning) {
                // There is no record, or no such process.
            }
        }
    }

    /** What node number {@code index} was started as. */
    long pid(int index) throws IOException {
        return Long.parseLong(Files.readString(pidFile(index)).split(" ", 2)[0]);
    }

    Path pidFile(int index) {
        return directory.resolve("node-" + index).resolve("pid");
    }

    record Result(int code, String out, String err) {}
}
