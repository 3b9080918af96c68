package io.github.raftns.lab.process;

import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Keeps a process stopped: SIGSTOP now, SIGCONT at the end. The end also comes with the end of this JVM, however it
 * dies, since a stopped process cannot notice by itself that its parent is gone. Owned by the test thread.
 */
final class Pause {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final String STOPPED = "stopped";
    /** The first argument, $0, is the process; reading ends when our end of the pipe is closed. */
    private static final String SCRIPT =
            "kill -STOP \"$0\" || exit 1; echo " + STOPPED + "; read never; kill -CONT \"$0\"";

    private final Process holder;

    private Pause(Process holder) {
        this.holder = holder;
    }

    /** Returns once every thread of the process is stopped; until then it may still answer. */
    static Pause begin(long pid) {
        Pause pause = signal(pid);
        boolean stopped = false;
        try {
            await("process " + pid + " is stopped")
                    .atMost(STOP_TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> threadsOf(pid).allMatch(Pause::isStopped));
            stopped = true;
            return pause;
        } finally {
            if (!stopped) {
                pause.letGo();
            }
        }
    }

    private static Stream<Path> threadsOf(long pid) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            return threads.toList().stream();
        }
    }

    /** The state is the first word behind the name, which is in parentheses and may hold anything; a thread may end meanwhile. */
    private static boolean isStopped(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            return stat.startsWith("T", stat.lastIndexOf(')') + 2);
        } catch (IOException gone) {
            return true;
        }
    }

    private static Pause signal(long pid) {
        try {
            Process holder = new ProcessBuilder("/bin/sh", "-c", SCRIPT, Long.toString(pid))
                    .redirectErrorStream(true)
                    .start();
            BufferedReader said =
                    new BufferedReader(new InputStreamReader(holder.getInputStream(), StandardCharsets.UTF_8));
            String line = said.readLine();
            if (!STOPPED.equals(line)) {
                throw new IllegalStateException("cannot stop process " + pid + ": " + line);
            }
            return new Pause(holder);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns once the signal is sent, or the process is found to be gone. */
    void end() throws InterruptedException {
        letGo();
        holder.waitFor();
    }

    private void letGo() {
        try {
            holder.getOutputStream().close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
