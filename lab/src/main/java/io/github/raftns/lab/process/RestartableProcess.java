package io.github.raftns.lab.process;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs a server under test that can be killed, paused and started again on the same directory and ports. Owned by the
 * test thread.
 */
public final class RestartableProcess {
    private final Lab lab;
    private final String name;
    private final Path directory;
    private final Map<String, String> environment;
    private final Consumer<String> listener;
    private JavaProgram program;
    private ChildProcess current;

    public RestartableProcess(
            Lab lab, String name, Path directory, JavaProgram program, Map<String, String> environment) {
        this(lab, name, directory, program, environment, line -> {});
    }

    /** @param listener gets every line of every launch, on the reader thread of that child */
    public RestartableProcess(
            Lab lab,
            String name,
            Path directory,
            JavaProgram program,
            Map<String, String> environment,
            Consumer<String> listener) {
        this.listener = listener;
        this.lab = lab;
        this.name = name;
        this.directory = directory;
        this.program = program;
        this.environment = Map.copyOf(environment);
        this.current = launch();
    }

    public ChildProcess current() {
        return current;
    }

    /** Launches it again; it must have ended. Does not wait until it is ready. */
    public void restart() {
        if (current.isAlive()) {
            throw new IllegalStateException("end it before you start it again: " + current);
        }
        current = launch();
    }

    /** Ends it in order, and launches it with another class path. Does not wait until it is ready. */
    public void restartWith(String classPath, Duration timeout) throws InterruptedException {
        terminate(timeout);
        useClassPath(classPath);
        restart();
    }

    /** Uses another class path from the next launch on. */
    public void useClassPath(String classPath) {
        program = program.withClassPath(classPath);
    }

    /** Runs the JVM by another command from the next launch on. */
    public void useWrapper(List<String> wrapper) {
        program = program.within(wrapper);
    }

    /** SIGKILL. */
    public void kill() throws InterruptedException {
        current.kill();
    }

    /** SIGTERM, and waits for the orderly end; returns the exit code. */
    public int terminate(Duration timeout) throws InterruptedException {
        askToEnd();
        return awaitEnd(timeout);
    }

    public boolean isRunning() {
        return current.isAlive();
    }

    /** SIGTERM; does not wait. */
    public void askToEnd() {
        current.terminate();
    }

    /** Waits until it has ended by itself; returns the exit code. */
    public int awaitEnd(Duration timeout) throws InterruptedException {
        return current.awaitExit(timeout);
    }

    /** SIGSTOP. */
    public void pause() {
        current.pause();
    }

    /** SIGCONT. */
    public void resume() throws InterruptedException {
        current.resume();
    }

    private ChildProcess launch() {
        return lab.start(name, directory, program, environment, listener);
    }
}
