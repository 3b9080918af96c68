package io.github.raftns.bench.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Holds one reading of the CPU time and the wake-ups of the threads of some JVMs, from Linux's {@code /proc}. */
public final class ThreadTimes {
    /** Groups threads by the beginning of their names. A stock server has only compilers and others. */
    public enum Kind {
        COMPILER("C1 CompilerThre", "C2 CompilerThre"),
        EVENT_LOOP("raftns-io", "raftns-outer-io"),
        WORKER("raftns-worker"),
        APPLY("JRaft-FSMCaller"),
        OTHER;

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        private final List<String> prefixes;

        Kind(String... prefixes) {
            this.prefixes = List.of(prefixes);
        }

        static Kind of(String threadName) {
            return Stream.of(values())
                    .filter(kind -> kind.prefixes.stream().anyMatch(threadName::startsWith))
                    .findFirst()
                    .orElse(OTHER);
        }
    }

    /** A thread's name, which the kernel cuts to 15 characters, then eleven other fields, its user and system time. */
    private static final Pattern STAT = Pattern.compile("\\((.*)\\)(?: \\S+){11} (\\d+) (\\d+) ");

    /** A thread that waits gives its core up voluntarily, and is woken once for each such switch. */
    private static final Pattern WAKE_UPS = Pattern.compile("\\nvoluntary_ctxt_switches:\\s+(\\d+)");

    private static final Duration TICK = Duration.ofMillis(10);

    private record Reading(Kind kind, long ticks, long wakeUps) {}

    private final Map<Path, Reading> byThread = new HashMap<>();

    ThreadTimes(List<Long> pids) {
        for (long pid : pids) {
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
                for (Path thread : threads) {
                    read(thread);
                }
            } catch (IOException unreadable) {
                throw new UncheckedIOException("the threads of process " + pid + " cannot be read", unreadable);
            }
        }
        if (byThread.values().stream().noneMatch(thread -> thread.kind() == Kind.COMPILER)) {
            throw new IllegalStateException("the processes " + pids + " have no compiler thread of HotSpot");
        }
    }

    private void read(Path thread) throws IOException {
        try {
            Matcher stat = STAT.matcher(Files.readString(thread.resolve("stat")));
            Matcher wakeUps = WAKE_UPS.matcher(Files.readString(thread.resolve("status")));
            if (stat.find() && wakeUps.find()) {
                long ticks = Long.parseLong(stat.group(2)) + Long.parseLong(stat.group(3));
                byThread.put(thread, new Reading(Kind.of(stat.group(1)), ticks, Long.parseLong(wakeUps.group(1))));
            }
        } catch (IOException unreadable) {
            if (Files.exists(thread)) { // otherwise it has ended since it was listed
                throw unreadable;
            }
        }
    }

    /** Returns the CPU time since an earlier reading for each kind that has a thread, without threads that have ended. */
    public Map<Kind, Duration> since(ThreadTimes earlier) {
        Map<Kind, Duration> used = new EnumMap<>(Kind.class);
        byThread.forEach((thread, now) -> {
            Reading before = earlier.byThread.get(thread);
            used.merge(
                    now.kind(), TICK.multipliedBy(now.ticks() - (before == null ? 0 : before.ticks())), Duration::plus);
        });
        return used;
    }

    /** Returns the wake-ups since an earlier reading of the JVM that had most, without threads that have ended. */
    public long wakeUpsSince(ThreadTimes earlier) {
        Map<Path, Long> byProcess = new HashMap<>();
        for (Map.Entry<Path, Reading> now : byThread.entrySet()) {
            Reading before = earlier.byThread.get(now.getKey());
            long wakeUps = now.getValue().wakeUps() - (before == null ? 0 : before.wakeUps());
            byProcess.merge(now.getKey().getParent(), wakeUps, Long::sum);
        }
        return Collections.max(byProcess.values());
    }
}
