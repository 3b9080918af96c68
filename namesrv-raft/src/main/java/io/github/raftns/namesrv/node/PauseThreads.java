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
 * The JVM's threads that work while all others wait. Whatever takes a core from them holds up every lookup, so on Linux
 * they are put before everything else, further than any flag of the JVM can (decision 56). Those that mark beside the
 * others stay as they are.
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
     * Only where the JVM passes its priorities on to the kernel, and only those that are there by now. Not on an event loop.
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

    /** A node serves all the same. */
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
                if (isOne(thread)) {
                    ids.add(Integer.valueOf(thread.getFileName().toString()));
                }
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return ids;
    }

    private static boolean isOne(Path thread) {
        try {
            return NAME.matcher(Files.readString(thread.resolve("comm"), StandardCharsets.ISO_8859_1)
                            .strip())
                    .matches();
        } catch (IOException endedMeanwhile) {
            return false; // these never end
        }
    }
}
