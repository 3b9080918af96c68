package io.github.raftns.e2e.soak;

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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends samples of the resources of some processes to a table, and compares the last third of the run with the middle
 * one. Used by one thread at a time.
 */
final class Levels {
    private static final Logger LOG = LoggerFactory.getLogger(Levels.class);
    private static final long MIDDLE = 1;
    private static final long LAST = 2;

    private record Sample(String process, long third, Map<Resource, Long> amounts) {}

    private record Result(boolean level, String text) {}

    private final long startNanos = System.nanoTime();
    private final List<Sample> samples = new ArrayList<>();
    private final Path table;
    private final Duration length;

    /** @param table beside which each process gets a file with the details of its samples */
    Levels(Path table, Duration length) {
        this.table = table;
        this.length = length;
        LOG.info("samples go to {}", table);
    }

    /** All samples must have the columns of the first one. */
    void add(String process, Usage usage) throws IOException {
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        if (samples.isEmpty()) {
            StringJoiner header = new StringJoiner("\t").add("second").add("process");
            usage.amounts().keySet().forEach(resource -> header.add(resource.column));
            usage.figures().keySet().forEach(header::add);
            append(table, header.toString());
        }
        samples.add(new Sample(process, elapsed.multipliedBy(3).dividedBy(length), usage.amounts()));
        StringJoiner row = new StringJoiner("\t").add(elapsed.toSeconds() + "\t" + process);
        usage.amounts().values().forEach(amount -> row.add(amount.toString()));
        usage.figures().values().forEach(figure -> row.add(figure.toString()));
        append(table, row.toString());
        append(table.resolveSibling(process + ".log"), "second " + elapsed.toSeconds() + "\n" + usage.details());
    }

    /** Logs the levels of a process, and describes those that have grown too much or are unknown. */
    List<String> compare(String process) {
        List<Sample> own = samples.stream()
                .filter(sample -> sample.process().equals(process))
                .toList();
        if (!own.stream().map(Sample::third).toList().containsAll(List.of(MIDDLE, LAST))) {
            return List.of(process + " has no sample in a third of the run");
        }
        List<String> misses = new ArrayList<>();
        for (Resource resource : own.get(0).amounts().keySet()) {
            Result result = resource == Resource.WAL ? checkCycle(own, resource) : compareThirds(own, resource);
            String line = process + ", " + resource.column + ": " + result.text();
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

    private static void append(Path file, String text) throws IOException {
        Files.writeString(file, text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
