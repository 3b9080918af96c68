package io.github.raftns.e2e.failover;

import io.github.raftns.e2e.failover.ComparisonResult.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/** Keeps one line for each run of a seed, so that a batch can be resumed. Thread-safe. */
final class ResultsFile {
    private final Path file;

    ResultsFile(Path file) {
        this.file = file.toAbsolutePath();
    }

    /** Returns the line in which the seed has passed or failed. An error does not finish a seed. */
    synchronized Optional<String> finished(Schedule schedule) throws IOException {
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        return lines.stream()
                .filter(line -> says(line, schedule, Status.PASSED) || says(line, schedule, Status.FAILED))
                .findFirst();
    }

    synchronized void add(String line) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, List.of(line), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    static boolean says(String line, Schedule schedule, Status status) {
        return line.startsWith(schedule.name() + " " + status);
    }
}
