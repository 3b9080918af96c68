package io.github.raftns.e2e.soak;

import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ScrapedMetrics;
import io.github.raftns.lab.process.Command;
import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Holds what a node or an application uses at one time. Measuring it causes a full collection there.
 *
 * @param amounts of the resources that must level off
 * @param figures that only help to explain a sample, by their columns. The resident memory is one of them, because the
 *     collector and the C library decide when freed memory goes back to the system.
 * @param details the largest classes, the threads and the files, from which to tell what has grown
 */
record Usage(Map<Resource, Long> amounts, Map<String, Long> figures, String details) {
    private static final Pattern HEAP_TOTAL = Pattern.compile("^Total +\\d+ +(\\d+)$", Pattern.MULTILINE);
    private static final int HISTOGRAM_LINES = 150;
    private static final List<String> METRICS = List.of(
            "leader", "term", "applied_index", "brokers", "topics", "table_bytes", "sessions", "watched_topics");

    static Usage ofNode(RaftnsNode node) throws IOException, InterruptedException {
        ScrapedMetrics metrics = node.meters();
        DataFiles files = DataFiles.of(node);
        Usage process = ofProcess(node.pid());
        Map<Resource, Long> amounts = new EnumMap<>(process.amounts());
        amounts.putAll(files.kibByResource());
        Map<String, Long> figures = new LinkedHashMap<>(process.figures());
        figures.put("heap_committed_kib", kib(metrics, "jvm_memory_committed_bytes{area=\"heap\""));
        figures.put("heap_used_kib", kib(metrics, "jvm_memory_used_bytes{area=\"heap\""));
        figures.put("metaspace_kib", kib(metrics, "jvm_memory_committed_bytes{area=\"nonheap\",id=\"Metaspace"));
        figures.put("code_cache_kib", kib(metrics, "jvm_memory_committed_bytes{area=\"nonheap\",id=\"Code"));
        figures.put("direct_buffers_kib", kib(metrics, "jvm_buffer_memory_used_bytes{id=\"direct\""));
        METRICS.forEach(metric -> figures.put(metric, metrics.of("raftns_" + metric)));
        return new Usage(amounts, figures, process.details() + "\nfiles: " + files.sizes());
    }

    /** An application's heap need not level off, because RocketMQ's client keeps the routes of deleted topics. */
    static Usage ofApplication(long pid) throws IOException, InterruptedException {
        Usage process = ofProcess(pid);
        Map<Resource, Long> amounts = new EnumMap<>(process.amounts());
        Map<String, Long> figures = new LinkedHashMap<>(process.figures());
        figures.put(Resource.HEAP.column, amounts.remove(Resource.HEAP));
        return new Usage(amounts, figures, process.details());
    }

    private static Usage ofProcess(long pid) throws IOException, InterruptedException {
        // These come first, because a collection closes leaked descriptors and may shrink the heap.
        ProcessFiles process = ProcessFiles.of(pid);
        long descriptors = process.descriptors();
        List<String> threads = process.threadNames();
        Map<String, Long> figures = new LinkedHashMap<>();
        figures.put("resident_kib", process.kib("VmRSS"));
        figures.put("resident_anonymous_kib", process.kib("RssAnon"));

        String histogram = Command.jcmd(pid, "GC.class_histogram");
        Matcher heap = HEAP_TOTAL.matcher(histogram);
        if (!heap.find()) {
            throw new IOException("jcmd printed no heap size for process " + pid + ": " + histogram);
        }
        Map<Resource, Long> amounts = new EnumMap<>(Resource.class);
        amounts.put(Resource.HEAP, Long.parseLong(heap.group(1)) >> 10);
        amounts.put(Resource.THREADS, (long) threads.size());
        amounts.put(Resource.DESCRIPTORS, descriptors);
        String classes = histogram.lines().limit(HISTOGRAM_LINES).collect(Collectors.joining("\n"));
        return new Usage(amounts, figures, classes + "\nthreads: " + threads);
    }

    /** Adds up the series whose names and labels begin like this. */
    private static long kib(ScrapedMetrics metrics, String prefix) {
        long bytes = metrics.values().keySet().stream()
                .filter(series -> series.startsWith(prefix))
                .mapToLong(metrics::of)
                .sum();
        return bytes >> 10;
    }
}
