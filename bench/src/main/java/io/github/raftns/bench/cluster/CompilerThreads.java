package io.github.raftns.bench.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Holds one reading of the CPU time that the JIT compiler threads of some JVMs have used, from Linux's {@code /proc}. */
public final class CompilerThreads {
    /** A thread's name, which the kernel cuts to 15 characters, then eleven other fields, its user and system time. */
    private static final Pattern STAT = Pattern.compile("\\(C[12] CompilerThre\\)(?: \\S+){11} (\\d+) (\\d+) ");

    private static final Duration TICK = Duration.ofMillis(10);

    private final Map<Path, Long> ticksByThread = new HashMap<>();

    CompilerThreads(List<Long> pids) {
        for (long pid : pids) {
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
                for (Path thread : threads) {
                    read(thread);
                }
            } catch (IOException unreadable) {
                throw new UncheckedIOException("the threads of process " + pid + " cannot be read", unreadable);
            }
        }
        if (ticksByThread.isEmpty()) {
            throw new IllegalStateException("the processes " + pids + " have no compiler thread of HotSpot");
        }
    }

    private void read(Path thread) throws IOException {
        try {
            Matcher times = STAT.matcher(Files.readString(thread.resolve("stat")));
            if (times.find()) {
                ticksByThread.put(thread, Long.parseLong(times.group(1)) + Long.parseLong(times.group(2)));
            }
        } catch (IOException unreadable) {
            if (Files.exists(thread)) { // otherwise it has ended since it was listed
                throw unreadable;
            }
        }
    }

    /** Returns the CPU time since an earlier reading, without that of threads which have ended meanwhile. */
    public Duration since(CompilerThreads earlier) {
        return TICK.multipliedBy(ticksByThread.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - earlier.ticksByThread.getOrDefault(thread.getKey(), 0L))
                .sum());
    }
}
