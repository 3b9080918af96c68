package io.github.raftns.e2e.soak;

import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ScrapedMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends samples of the nodes' resources to {@code samples.tsv}, and compares the last third of the run with the middle
 * one. Used by one thread at a time.
 */
final class Levels {
    private static final Logger LOG = LoggerFactory.getLogger(Levels.class);
    private static final String TABLE = "samples.tsv";
    private static final long MIDDLE = 1;
    private static final long LAST = 2;

    /** These only help to explain a sample. */
    private static final List<String> METRICS = List.of(
            "leader", "term", "applied_index", "brokers", "topics", "table_bytes", "sessions", "watched_topics");

    private record Sample(int node, long third, Map<Resource, Long> amounts) {}

    private record Result(boolean level, String text) {}

    private final long startNanos = System.nanoTime();
    private final List<Sample> samples = new ArrayList<>();
    private final Path directory;
    private final Duration length;

    Levels(Path directory, Duration length) throws IOException {
        this.directory = directory;
        this.length = length;
        StringJoiner header = new StringJoiner("\t").add("second").add("node");
        Stream.of(Resource.values()).forEach(resource -> header.add(resource.column));
        METRICS.forEach(header::add);
        append(TABLE, header.toString());
        LOG.info("the samples go to {}", directory.resolve(TABLE));
    }

    void sample(RaftnsNode node) throws IOException, InterruptedException {
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        ScrapedMetrics metrics = node.meters();
        NodeUsage usage = NodeUsage.measure(node);
        samples.add(new Sample(node.id(), elapsed.multipliedBy(3).dividedBy(length), usage.amounts()));
        StringJoiner row = new StringJoiner("\t").add(elapsed.toSeconds() + "\t" + node.id());
        Stream.of(Resource.values())
                .forEach(resource -> row.add(Long.toString(usage.amounts().get(resource))));
        METRICS.forEach(metric -> row.add(Long.toString(metrics.of("raftns_" + metric))));
        append(TABLE, row.toString());
        append("node-" + node.id() + ".log", "second " + elapsed.toSeconds() + "\n" + usage.details());
    }

    /** Logs the levels of a node, and describes those that have grown too much or are unknown. */
    List<String> compare(RaftnsNode node) {
        List<Sample> own =
                samples.stream().filter(sample -> sample.node() == node.id()).toList();
        if (!own.stream().map(Sample::third).toList().containsAll(List.of(MIDDLE, LAST))) {
            return List.of("node " + node.id() + " has no sample in a third of the run");
        }
        List<String> misses = new ArrayList<>();
        for (Resource resource : Resource.values()) {
            Result result = resource == Resource.WAL ? checkCycle(own, resource) : compareThirds(own, resource);
            String line = "node " + node.id() + ", " + resource.column + ": " + result.text();
            LOG.info("{}", line);
            if (!result.level()) {
                misses.add(line);
            }
        }
        return misses;
    }

    private static Result checkCycle(List<Sample> own, Resource resource) {
        List<Long> sizes =
                own.stream().map(sample -> sample.amounts().get(resource)).toList();
        long peak = Collections.max(sizes);
        long drops = IntStream.range(1, sizes.size())
                .filter(i -> sizes.get(i) < sizes.get(i - 1))
                .count();
        return new Result(
                peak <= resource.tolerance && drops > 0,
                "a peak of %d (at most %d), and shrunk %d times (at least once)"
                        .formatted(peak, resource.tolerance, drops));
    }

    private static Result compareThirds(List<Sample> own, Resource resource) {
        long middle = median(own, MIDDLE, resource);
        long last = median(own, LAST, resource);
        return new Result(
                last - middle <= resource.tolerance,
                "%d in the middle third and %d in the last (%+d, at most %+d)"
                        .formatted(middle, last, last - middle, resource.tolerance));
    }

    /** The median ignores passing clients, and the minutes in which the node leads. */
    private static long median(List<Sample> own, long third, Resource resource) {
        List<Long> sorted = own.stream()
                .filter(sample -> sample.third() == third)
                .map(sample -> sample.amounts().get(resource))
                .sorted()
                .toList();
        return sorted.get((sorted.size() - 1) / 2);
    }

    private void append(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
