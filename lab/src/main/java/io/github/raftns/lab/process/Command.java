package io.github.raftns.lab.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Runs a short operating-system command and returns its output. */
public final class Command {
    private Command() {}

    /**
     * Runs it to its end and returns what it printed.
     *
     * @throws IllegalStateException with that when it failed
     */
    public static String run(List<String> words) throws InterruptedException {
        try {
            Process process =
                    new ProcessBuilder(words).redirectErrorStream(true).start();
            process.getOutputStream().close();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IllegalStateException(words + ": " + said);
            }
            return said;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public static String run(String... words) throws InterruptedException {
        return run(List.of(words));
    }

    /** Runs {@code jcmd} on another JVM of this machine, and returns its output. */
    public static String jcmd(long pid, String... arguments) throws InterruptedException {
        List<String> words =
                new ArrayList<>(List.of(TestJvm.javaHome().resolve("bin/jcmd").toString(), Long.toString(pid)));
        words.addAll(List.of(arguments));
        return run(words);
    }
}
