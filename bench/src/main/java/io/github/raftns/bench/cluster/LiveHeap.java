package io.github.raftns.bench.cluster;

import io.github.raftns.lab.process.Command;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the live heap of another JVM on this machine, by its class histogram. */
final class LiveHeap {
    private static final Pattern TOTAL = Pattern.compile("^Total +\\d+ +(\\d+)$", Pattern.MULTILINE);

    private LiveHeap() {}

    /** Returns the bytes of all objects after a full collection. */
    static long of(long pid) throws InterruptedException {
        String histogram = Command.jcmd(pid, "GC.class_histogram");
        Matcher total = TOTAL.matcher(histogram);
        if (!total.find()) {
            throw new IllegalStateException("jcmd printed no heap size for process " + pid + ": " + histogram);
        }
        return Long.parseLong(total.group(1));
    }
}
