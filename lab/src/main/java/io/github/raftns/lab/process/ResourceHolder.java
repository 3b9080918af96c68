package io.github.raftns.lab.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds an operating-system resource, such as a namespace, that must not outlive this JVM however it dies: a shell
 * creates it, waits until our end of its pipe is closed, and removes it. Owned by the test thread.
 */
public final class ResourceHolder implements AutoCloseable {
    private static final String HELD = "held";

    private final Process shell;

    private ResourceHolder(Process shell) {
        this.shell = shell;
    }

    /**
     * Returns once it is made.
     *
     * @param prefix a command the shell is run by, such as one that enters a namespace
     * @param make commands joined by {@code &&}
     * @param undo a command
     * @param arguments for both, from {@code $0} on
     * @throws IllegalStateException with what the shell said when it cannot be made
     */
    public static ResourceHolder begin(List<String> prefix, String make, String undo, List<String> arguments) {
        List<String> words = new ArrayList<>(prefix);
        words.addAll(List.of("/bin/sh", "-c", "{ " + make + "; } && { echo " + HELD + "; read never; " + undo + "; }"));
        words.addAll(arguments);
        try {
            Process shell = new ProcessBuilder(words).redirectErrorStream(true).start();
            BufferedReader said =
                    new BufferedReader(new InputStreamReader(shell.getInputStream(), StandardCharsets.UTF_8));
            List<String> lines = new ArrayList<>();
            for (String line = said.readLine(); !HELD.equals(line); line = said.readLine()) {
                if (line == null) {
                    throw new IllegalStateException(words + ": " + lines);
                }
                lines.add(line);
            }
            return new ResourceHolder(shell);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public long pid() {
        return shell.pid();
    }

    /** Returns once it is undone; when interrupted, before. */
    @Override
    public void close() {
        try {
            shell.getOutputStream().close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        try {
            shell.waitFor();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
