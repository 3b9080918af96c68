package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What was found as Markdown tables, which are as good to read on a terminal: one for requests, one for all else. */
final class TableText {
    private static final List<Figure> OF_REQUESTS = List.of(
            Figure.CPU,
            Figure.RATE,
            Figure.P50,
            Figure.P99,
            Figure.P999,
            Figure.LATE,
            Figure.ALLOCATED,
            Figure.LOG_BYTES,
            Figure.GENERATOR_CPU);

    private TableText() {}

    static String of(Comparison comparison) {
        List<Row> requests = comparison.rows().stream().filter(Row::isLoad).toList();
        List<Row> others =
                comparison.rows().stream().filter(row -> !row.isLoad()).toList();
        return (requests.isEmpty() ? "" : requests(requests) + "\n")
                + (others.isEmpty() ? "" : others(comparison, others));
    }

    private static String requests(List<Row> rows) {
        List<List<String>> lines = new ArrayList<>();
        List<String> titles = new ArrayList<>(List.of("requests", "CPU ratio", "rate ratio", "p99 ratio"));
        OF_REQUESTS.forEach(figure -> titles.add(title(figure)));
        lines.add(titles);
        for (Row row : rows) {
            List<String> cells = new ArrayList<>(List.of(row.scenario().name()));
            Stream.of(Figure.CPU, Figure.RATE, Figure.P99).forEach(figure -> cells.add(ratio(row, figure)));
            OF_REQUESTS.forEach(figure -> cells.add(pair(row, figure)));
            lines.add(cells);
        }
        return align(lines);
    }

    private static String others(Comparison comparison, List<Row> rows) {
        List<List<String>> lines = new ArrayList<>();
        lines.add(List.of("what else", comparison.stock(), comparison.ours(), "ratio"));
        for (Row row : rows) {
            for (Figure figure : row.ours().values().keySet()) {
                lines.add(List.of(
                        row.scenario().name() + ": " + title(figure),
                        number(row.stock().of(figure)),
                        number(row.ours().of(figure)),
                        ratio(row, figure)));
            }
        }
        return align(lines);
    }

    private static String title(Figure figure) {
        return figure.unit().isEmpty() ? figure.title() : figure.title() + ", " + figure.unit();
    }

    private static String ratio(Row row, Figure figure) {
        return row.ours().of(figure).orElse(0) > 0 ? String.format(Locale.ROOT, "**%.1f**", row.ratio(figure)) : "";
    }

    /** Stock's, then ours. */
    private static String pair(Row row, Figure figure) {
        Figures ours = row.ours();
        return ours.of(figure).isEmpty() ? "" : number(row.stock().of(figure)) + " / " + number(ours.of(figure));
    }

    private static String number(OptionalDouble value) {
        return value.isEmpty() ? "" : Figure.text(value.getAsDouble());
    }

    private static String align(List<List<String>> lines) {
        int columns = lines.get(0).size();
        int[] widths = new int[columns];
        for (List<String> line : lines) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], line.get(i).length());
            }
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            List<String> line = lines.get(i);
            for (int column = 0; column < columns; column++) {
                String cell = line.get(column);
                String padding = " ".repeat(widths[column] - cell.length());
                text.append("| ")
                        .append(column == 0 ? cell + padding : padding + cell)
                        .append(' ');
            }
            text.append("|\n");
            if (i == 0) {
                text.append(lines.get(0).stream().map(title -> "---").collect(Collectors.joining("|", "|", "|\n")));
            }
        }
        return text.toString();
    }
}
