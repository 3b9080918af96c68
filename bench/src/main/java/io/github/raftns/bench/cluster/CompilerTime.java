package io.github.raftns.bench.cluster;

import io.github.raftns.bench.lab.process.Command;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads how long the JIT compilers of another JVM have worked, from its performance counters. */
final class CompilerTime {
    /** The counter is in ticks, which are nanoseconds on Linux. */
    private static final Pattern TOTAL = Pattern.compile("java\\.ci\\.totalTime=(\\d+)");

    private CompilerTime() {}

    static Duration of(long pid) throws InterruptedException {
        String counters = Command.jcmd(pid, "PerfCounter.print");
        Matcher total = TOTAL.matcher(counters);
        if (!total.find()) {
            throw new IllegalStateException("process " + pid + " does not count its compile time: " + counters);
        }
        return Duration.ofNanos(Long.parseLong(total.group(1)));
    }
}
