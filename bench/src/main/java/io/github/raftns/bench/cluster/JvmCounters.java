package io.github.raftns.bench.cluster;

import io.github.raftns.bench.lab.process.Command;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads figures of another JVM on this machine, with {@code jcmd}. */
final class JvmCounters {
    private JvmCounters() {}

    /** Returns how long the JIT compilers have worked. The counter is in ticks, which are nanoseconds on Linux. */
    static Duration compilerTime(long pid) throws InterruptedException {
        return Duration.ofNanos(read(pid, "PerfCounter.print", "java\\.ci\\.totalTime=(\\d+)"));
    }

    /** Returns the bytes of all objects after a full collection. */
    static long liveHeapBytes(long pid) throws InterruptedException {
        return read(pid, "GC.class_histogram", "(?m)^Total +\\d+ +(\\d+)$");
    }

    private static long read(long pid, String command, String pattern) throws InterruptedException {
        String output = Command.jcmd(pid, command);
        Matcher number = Pattern.compile(pattern).matcher(output);
        if (!number.find()) {
            throw new IllegalStateException("jcmd " + pid + " " + command + " printed no " + pattern + ": " + output);
        }
        return Long.parseLong(number.group(1));
    }
}
