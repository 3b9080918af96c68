package io.github.raftns.lab.process;

import io.github.raftns.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the project's scripts on the class path of the tests, so that nothing is built. Owned by the test thread. */
public final class Scripts {
    private static final long TIMEOUT_SECONDS = 120;

    /** The class path has the logging rules of the tests before those of the node. */
    private static final String AS_SHIPPED = "-Dlogback.configurationFile=logback.xml";

    private final Path scratch;

    /** @param scratch where the output goes; also the working directory, to show that it does not matter */
    public Scripts(Path scratch) {
        this.scratch = scratch;
    }

    /** How a script ended and what it printed. */
    public record Result(int code, String out, String err) {}

    public Result run(String script, String... arguments) throws IOException, InterruptedException {
        Path file = TestJvm.projectDirectory().resolve("bin").resolve(script);
        List<String> command = new ArrayList<>(List.of(file.toString()));
        command.addAll(Arrays.asList(arguments));
        ProcessBuilder builder = Processes.builder(command);
        String classPath = TestJvm.classPath();
        // A copy, because the scripts split their options at spaces, which the path of a checkout may contain.
        Path hosts = scratch.resolve("test-hosts");
        if (Files.notExists(hosts)) {
            Files.copy(TestJvm.projectDirectory().resolve("etc/test-hosts"), hosts);
        }
        builder.environment()
                .putAll(Map.of(
                        "RAFTNS_NS_CLASSPATH",
                        classPath,
                        "RAFTNS_NODE_CLASSPATH",
                        classPath,
                        "RAFTNS_HEAP",
                        "128m",
                        "RAFTNS_JAVA_OPTS",
                        AS_SHIPPED + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djdk.net.hosts.file=" + hosts,
                        "JAVA_HOME",
                        TestJvm.javaHome().toString()));
        return run(builder);
    }

    /** Runs {@code bin/cluster} on the cluster in this directory below the working directory. */
    public Result cluster(String directory, String... words) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.addAll(List.of("--dir", scratch.resolve(directory).toString()));
        return run("cluster", arguments.toArray(String[]::new));
    }

    /** Runs any command to its end, in the environment that the builder has. */
    public Result run(ProcessBuilder builder) throws IOException, InterruptedException {
        Path out = Files.createTempFile(scratch, "out", ".txt");
        Path err = Files.createTempFile(scratch, "err", ".txt");
        Process process = builder.directory(scratch.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException(builder.command() + " did not end within " + TIMEOUT_SECONDS + " s");
        }
        return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
    }
}
