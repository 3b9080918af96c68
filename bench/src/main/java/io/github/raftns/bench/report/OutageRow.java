package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Value;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds one line of the tables of outages.
 *
 * @param table the heading of the table that it belongs to
 * @param figures the text for each side that was measured
 * @param musts the bounds on those figures, each under the title of its side
 */
public record OutageRow(String table, String title, Map<Side, String> figures, List<Row> musts) {
    /** Makes a row with the text of each side's figures. */
    public static <T> OutageRow of(
            String table, String title, Map<Side, T> sides, Function<T, String> text, List<Row> musts) {
        Map<Side, String> cells = new EnumMap<>(Side.class);
        sides.forEach((side, figures) -> cells.put(side, text.apply(figures)));
        return new OutageRow(table, title, cells, musts);
    }

    static List<String> columns(String table) {
        return Stream.of(Stream.of(table), Stream.of(Side.values()).map(Side::title), Stream.of("must"))
                .flatMap(part -> part)
                .toList();
    }

    List<String> cells() {
        String bounds = musts.stream()
                .map(must -> must.title() + " " + must.must() + must.outcome())
                .collect(Collectors.joining("; "));
        return Stream.of(
                        Stream.of(title),
                        Stream.of(Side.values()).map(side -> figures.getOrDefault(side, "")),
                        Stream.of(bounds))
                .flatMap(part -> part)
                .toList();
    }

    OutageRow withoutMusts() {
        return new OutageRow(table, title, figures, List.of());
    }

    /** Writes tenths, because sends are a tenth of a second apart. */
    public static String seconds(Value time) {
        return time.cutShort() ? time.toString() : String.format(Locale.ROOT, "%.1f", time.amount());
    }

    /** Writes how many sends failed, and until when. Where a race decides that, it writes the median and the range. */
    public static String failures(Figures side) {
        Map<Figure, Value> values = side.values();
        if (values.containsKey(Figure.MEDIAN_FAILED)) {
            return "%s (%s to %s)"
                    .formatted(
                            values.get(Figure.MEDIAN_FAILED),
                            values.get(Figure.FEWEST_FAILED),
                            values.get(Figure.MOST_FAILED));
        }
        Value count = values.get(Figure.FAILED_SENDS);
        Value last = values.get(Figure.SLOWEST_RECOVERY);
        if (last.cutShort()) {
            return count + " in " + Value.text(last.amount()) + " s, no end";
        }
        return count.amount() == 0 ? "0" : count + " in " + seconds(last) + " s";
    }
}
