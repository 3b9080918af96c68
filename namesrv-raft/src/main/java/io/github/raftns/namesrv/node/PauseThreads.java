package io.github.raftns.namesrv.node;

import com.sun.jna.Function;
import com.sun.jna.Platform;
import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the priority of the JVM threads that run during stop-the-world pauses. Anything that takes a core from them
 * delays every lookup, so on Linux they get a higher priority than any JVM flag can give. Concurrent marking threads
 * keep their priority.
 */
final class PauseThreads {
    /** The highest there is: some 87 times the weight of an ordinary thread. */
    private static final int NICE = -20;

    private static final Logger LOG = LoggerFactory.getLogger(PauseThreads.class);
    private static final Path THREADS = Path.of("/proc/self/task");

    /** As HotSpot names them. */
    private static final Pattern NAME = Pattern.compile("VM Thread|GC Thread#\\d+");

    /** With the id of a thread it means that thread alone, see setpriority(2). */
    private static final int PRIO_PROCESS = 0;

    private PauseThreads() {}

    /**
     * Acts only if the JVM passes thread priorities on to the kernel, and only on threads that exist now. Do not call
     * it on an event loop.
     *
     * @throws com.sun.jna.LastErrorException when the process may not have that priority
     */
    static void raisePriority() {
        if (!Platform.isLinux() || !prioritiesArePassedOn()) {
            return;
        }
        Function set = CLibrary.function("setpriority");
        for (int thread : ids()) {
            set.invokeInt(new Object[] {PRIO_PROCESS, thread, NICE});
        }
    }

    /** Logs the failure; the node works without the higher priority. */
    static void logUnavailable(Throwable why) {
        LOG.info("event=usual-collector-priority reason=\"{}\"", why.toString());
    }

    private static boolean prioritiesArePassedOn() {
        return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("ThreadPriorityPolicy")
                .getValue()
                .equals("1");
    }

    private static List<Integer> ids() {
        List<Integer> ids = new ArrayList<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
            for (Path thread : threads) {
                if (isPauseThread(thread)) {
                    ids.add(Integer.valueOf(thread.getFileName().toString()));
                }
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return ids;
    }

    private static boolean isPauseThread(Path thread) {
        try {
            return NAME.matcher(Files.readString(thread.resolve("comm"), StandardCharsets.ISO_8859_1)
                            .strip())
                    .matches();
        } catch (IOException endedMeanwhile) {
            return false; // these never end
        }
    }
}
