package io.github.raftns.e2e.soak;

import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds what a node uses at one time.
 *
 * @param details the largest classes, the threads and the files, from which to tell what has grown
 */
record NodeUsage(Map<Resource, Long> amounts, String details) {
    private static final Pattern HEAP_TOTAL = Pattern.compile("^Total +\\d+ +(\\d+)$", Pattern.MULTILINE);
    private static final int HISTOGRAM_LINES = 150;

    /** Causes a full collection in the node. */
    static NodeUsage measure(RaftnsNode node) throws IOException, InterruptedException {
        Path process = Path.of("/proc", Long.toString(node.pid()));
        // These come first, because a collection closes leaked descriptors.
        long descriptors = list(process.resolve("fd")).size();
        List<String> threads = list(process.resolve("task")).stream()
                .map(NodeUsage::threadName)
                .sorted()
                .toList();
        Map<Path, Long> files = new TreeMap<>();
        addSizes(node.dataDirectory(), Path.of(""), files);
        String histogram = Command.jcmd(node.pid(), "GC.class_histogram");
        Matcher heap = HEAP_TOTAL.matcher(histogram);
        if (!heap.find()) {
            throw new IOException("jcmd printed no heap size for node " + node.id() + ": " + histogram);
        }
        String classes = histogram.lines().limit(HISTOGRAM_LINES).collect(Collectors.joining("\n"));
        return new NodeUsage(
                Map.of(
                        Resource.HEAP,
                        Long.parseLong(heap.group(1)) >> 10,
                        Resource.THREADS,
                        (long) threads.size(),
                        Resource.DESCRIPTORS,
                        descriptors,
                        Resource.WAL,
                        kibOf(Resource.WAL, files),
                        Resource.LOG,
                        kibOf(Resource.LOG, files),
                        Resource.STATE,
                        kibOf(Resource.STATE, files)),
                classes + "\nthreads: " + threads + "\nfiles: " + files);
    }

    private static long kibOf(Resource part, Map<Path, Long> files) {
        long bytes = files.keySet().stream()
                .filter(file -> partOf(file) == part)
                .mapToLong(files::get)
                .sum();
        return bytes >> 10;
    }

    private static Resource partOf(Path file) {
        if (!file.startsWith("raft/log")) {
            return Resource.STATE;
        }
        return file.toString().endsWith(".log") ? Resource.WAL : Resource.LOG;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    private static String threadName(Path task) {
        try {
            return Files.readString(task.resolve("comm")).strip();
        } catch (IOException ended) {
            return "(ended)";
        }
    }

    private static void addSizes(Path root, Path relative, Map<Path, Long> sizes) throws IOException {
        Path path = root.resolve(relative);
        try {
            if (Files.isDirectory(path)) {
                for (Path entry : list(path)) {
                    addSizes(root, root.relativize(entry), sizes);
                }
            } else {
                sizes.put(relative, Files.size(path));
            }
        } catch (NoSuchFileException deletedMeanwhile) {
            sizes.put(relative, 0L);
        }
    }
}
