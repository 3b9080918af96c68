package io.github.raftns.bench.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Presents a run as Markdown that also reads well on a terminal.
 *
 * @param outages the lines of the tables of outages, which a run has instead of the rows
 * @param cpuShares the lines of a second table, which is left out if there are none
 * @param failures the benchmarks that could not be completed, each with its reason
 * @param settings what somebody must know to repeat the run, by name
 */
public record Report(
        List<Row> rows,
        List<OutageRow> outages,
        List<CpuShareRow> cpuShares,
        List<String> failures,
        SortedMap<String, String> settings) {

    /** Returns the report for the performance page, with these rows, without bounds and with few settings. */
    public Report forPage(List<Row> chosen) {
        SortedMap<String, String> few = new TreeMap<>(settings);
        few.keySet().retainAll(Set.of("commit", "cores", "JDK", "servers"));
        return new Report(chosen, outages.stream().map(OutageRow::withoutMusts).toList(), List.of(), failures, few);
    }

    public boolean missesAMust() {
        return checkedRows().anyMatch(Row::missesMust);
    }

    private Stream<Row> checkedRows() {
        return Stream.concat(rows.stream(), outages.stream().flatMap(row -> row.musts().stream()));
    }

    public String text() {
        String remarks = tally("Musts", Row::must)
                + tally("Aims", Row::aim)
                + failures.stream()
                        .map(failure -> "- **Failed:** " + failure + "\n")
                        .collect(Collectors.joining());
        return mainTable() + "\n" + (remarks.isEmpty() ? "" : remarks + "\n")
                + cpuShareTable()
                + settings.entrySet().stream()
                        .map(setting -> "| " + setting.getKey() + " | " + setting.getValue() + " |\n")
                        .collect(Collectors.joining("", "| run | |\n|---|---|\n", ""));
    }

    private String mainTable() {
        if (outages.isEmpty()) {
            return table(Row.COLUMNS, rows.stream().map(Row::cells).toList());
        }
        return outages.stream()
                .map(OutageRow::table)
                .distinct()
                .map(heading -> table(
                        OutageRow.columns(heading),
                        outages.stream()
                                .filter(row -> row.table().equals(heading))
                                .map(OutageRow::cells)
                                .toList()))
                .collect(Collectors.joining("\n"));
    }

    private String cpuShareTable() {
        return cpuShares.isEmpty()
                ? ""
                : table(
                                CpuShareRow.COLUMNS,
                                cpuShares.stream().map(CpuShareRow::cells).toList()) + "\n";
    }

    private String tally(String kind, Function<Row, Bound> bound) {
        List<Bound.Outcome> outcomes = checkedRows()
                .filter(row -> !bound.apply(row).equals(Bound.NONE))
                .map(row -> bound.apply(row).check(row.stock(), row.ours()))
                .toList();
        if (outcomes.isEmpty()) {
            return "";
        }
        int unknown = Collections.frequency(outcomes, Bound.Outcome.UNKNOWN);
        return "- " + kind + ": " + Collections.frequency(outcomes, Bound.Outcome.MET) + " met, "
                + Collections.frequency(outcomes, Bound.Outcome.MISSED) + " missed"
                + (unknown == 0 ? "" : ", " + unknown + " not measured") + ".\n";
    }

    /** Leaves out the columns that are empty in every row. */
    private static String table(List<String> head, List<List<String>> body) {
        List<List<String>> lines = Stream.concat(Stream.of(head), body.stream())
                .<List<String>>map(ArrayList::new)
                .collect(Collectors.toCollection(ArrayList::new));
        for (int column = head.size() - 1; column > 0; column--) {
            int index = column;
            if (body.stream().allMatch(line -> line.get(index).isEmpty())) {
                lines.forEach(line -> line.remove(index));
            }
        }
        int columns = lines.get(0).size();
        List<Integer> widths = IntStream.range(0, columns)
                .mapToObj(column -> lines.stream()
                        .mapToInt(line -> line.get(column).length())
                        .max()
                        .orElseThrow())
                .toList();
        lines.add(1, widths.stream().map("-"::repeat).toList());
        StringBuilder text = new StringBuilder();
        for (List<String> line : lines) {
            for (int column = 0; column < columns; column++) {
                String cell = line.get(column);
                text.append("| ").append(cell).append(" ".repeat(widths.get(column) - cell.length() + 1));
            }
            text.append("|\n");
        }
        return text.toString();
    }

    /**
     * Replaces the text between two markers of a Markdown file.
     *
     * @param command names the markers, since a page may have the tables of several commands
     * @throws IllegalStateException if the file has no markers
     */
    public void writeInto(Path document, String command) throws IOException {
        String first = "<!-- " + command + ": begin -->\n";
        String last = "<!-- " + command + ": end -->\n";
        String former = Files.readString(document);
        int begin = former.indexOf(first);
        int end = former.indexOf(last);
        if (begin < 0 || end < begin) {
            throw new IllegalStateException(
                    document + " has no place for the table; add the lines " + first.strip() + " and " + last.strip());
        }
        Files.writeString(document, former.substring(0, begin + first.length()) + text() + former.substring(end));
    }
}
