package io.github.raftns.namesrv.it;

import io.github.raftns.cli.NsMain;
import io.github.raftns.testkit.Processes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the {@code ns} command, and other main classes of the product. */
final class CommandLine {
    private CommandLine() {}

    /** How it ended, and what it said on both streams. */
    record Result(int code, String output) {}

    /** Runs {@code ns} in its own process. */
    static Result ns(String... arguments) throws IOException, InterruptedException {
        Path hosts = Path.of(System.getProperty("raftns.basedir"), "etc", "test-hosts");
        Process process = java(NsMain.class, hosts, arguments).start();
        try {
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(Cluster.WAIT_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError("ns does not end; it said\n" + output);
            }
            return new Result(process.exitValue(), output);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Runs all of {@code ns} but its exit, and saves the second that a new JVM takes. */
    static Result nsInThisJvm(String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        try {
            Method run = NsMain.class.getDeclaredMethod("run", PrintWriter.class, PrintWriter.class, String[].class);
            run.setAccessible(true);
            int code = (int) run.invoke(null, writer, writer, arguments);
            return new Result(code, output.toString());
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("ns did not run; it said\n" + output, failed);
        }
    }

    /** Prepares a JVM that resolves only the names in {@code hosts}, and writes both streams to its standard output. */
    static ProcessBuilder java(Class<?> main, Path hosts, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dcom.google.protobuf.use_unsafe_pre22_gencode=true",
                "-Djdk.net.hosts.file=" + hosts,
                main.getName()));
        command.addAll(List.of(arguments));
        return Processes.builder(command).redirectErrorStream(true);
    }
}
