package io.github.raftns.bench.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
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
    private static final Set<String> PUBLISHED_SETTINGS = Set.of("cores", "JDK", "servers");

    /** Returns the report for a page, without bounds, and with the machine and servers but no commit. */
    public Report withoutBounds() {
        SortedMap<String, String> few = new TreeMap<>(settings);
        few.keySet().removeIf(name -> !PUBLISHED_SETTINGS.contains(name.split(JsonResult.OF, 2)[0]));
        return new Report(
                rows.stream()
                        .map(row -> new Row(row.title(), row.stock(), row.ours(), Bound.NONE))
                        .toList(),
                outages.stream().map(OutageRow::withoutMusts).toList(),
                List.of(),
                failures,
                few);
    }

    public boolean missesAMust() {
        return checkedRows().anyMatch(Row::missesMust);
    }

    private Stream<Row> checkedRows() {
        return Stream.concat(rows.stream(), outages.stream().flatMap(row -> row.musts().stream()));
    }

    public String text() {
        String remarks = tally()
                + failures.stream()
                        .map(failure -> "- **Failed:** " + failure + "\n")
                        .collect(Collectors.joining());
        return tables(rows, outages) + "\n" + (remarks.isEmpty() ? "" : remarks + "\n")
                + cpuShareTable()
                + settings.entrySet().stream()
                        .map(setting -> "| " + setting.getKey() + " | " + setting.getValue() + " |\n")
                        .collect(Collectors.joining("", "| run | |\n|---|---|\n", ""));
    }

    public static String tables(List<Row> rows, List<OutageRow> outages) {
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

    /** Returns rows whose sides are not stock and raftns. */
    public static String table(List<Row> rows, String first, String second) {
        return table(
                List.of("what", first, second, "ratio", "must"),
                rows.stream().map(Row::cells).toList());
    }

    private String cpuShareTable() {
        return cpuShares.isEmpty()
                ? ""
                : table(
                                CpuShareRow.COLUMNS,
                                cpuShares.stream().map(CpuShareRow::cells).toList()) + "\n";
    }

    private String tally() {
        List<Bound.Outcome> outcomes = checkedRows()
                .filter(row -> !row.must().equals(Bound.NONE))
                .map(Row::check)
                .toList();
        if (outcomes.isEmpty()) {
            return "";
        }
        int unknown = Collections.frequency(outcomes, Bound.Outcome.UNKNOWN);
        return "- Musts: " + Collections.frequency(outcomes, Bound.Outcome.MET) + " met, "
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
}
