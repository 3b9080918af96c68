package io.github.raftns.bench.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Writes what a comparison found to where people and programs look for it. */
public final class Report {
    private Report() {}

    /** The table, and what was missed. */
    public static String text(Comparison comparison) {
        int repetitions = comparison.rows().stream()
                .mapToInt(row -> row.allOfOurs().size())
                .max()
                .orElseThrow();
        return "Two figures in a cell are those of " + comparison.stock() + " / " + comparison.ours()
                + ". A ratio above 1 is in our favour. Memory is that of one process. "
                + (repetitions == 1 ? "Measured once" : "Medians of " + repetitions) + ".\n\n"
                + TableText.of(comparison)
                + missed(comparison.missed());
    }

    /** @param missed bounds that do not hold, in words */
    public static String missed(List<String> missed) {
        return missed.isEmpty()
                ? "\nAll bounds hold.\n"
                : missed.stream()
                        .map(line -> "- " + line + "\n")
                        .collect(Collectors.joining("", "\nNot as it must be:\n\n", ""));
    }

    /** JSON as {@code name.json}, and when there are curves a chart as {@code name.svg}. */
    public static void writeResults(Comparison comparison, Path directory, String name) {
        try {
            Files.createDirectories(directory);
            JsonResult.write(comparison, directory.resolve(name + ".json"));
            if (!comparison.curves().isEmpty()) {
                Files.writeString(directory.resolve(name + ".svg"), LatencyChart.of(comparison.curves()));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Puts the tables in the place of the former ones in a Markdown file.
     *
     * @param chart relative to the document
     */
    public static void writeInto(Path document, String name, Comparison comparison, String chart) {
        String drawn = comparison.curves().isEmpty() ? "" : "![Latency against load](" + chart + ")\n";
        writeInto(document, name, text(comparison) + settings(comparison.settings()) + drawn);
    }

    /** What a run depends on, as a Markdown table. */
    public static String settings(SortedMap<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> "| " + setting.getKey() + " | " + setting.getValue() + " |\n")
                .collect(Collectors.joining("", "\n| | |\n|---|---|\n", "\n"));
    }

    /**
     * Puts a text in the place of the former one.
     *
     * @param name in the marks around it
     * @throws IllegalStateException when the document has no such marks
     */
    public static void writeInto(Path document, String name, String section) {
        String beginMark = "<!-- bin/bench " + name + ": begin -->\n";
        String endMark = "<!-- bin/bench " + name + ": end -->\n";
        try {
            String text = Files.readString(document);
            int begin = text.indexOf(beginMark);
            int end = text.indexOf(endMark);
            if (begin < 0 || end < begin) {
                throw new IllegalStateException(document + " lacks the marks between which the section goes");
            }
            Files.writeString(document, text.substring(0, begin + beginMark.length()) + section + text.substring(end));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
