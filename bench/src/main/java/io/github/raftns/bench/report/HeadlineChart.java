package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Value;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Draws a panel for each of a few faults, with one bar for each side that was measured. */
public final class HeadlineChart {
    private static final List<Side> SIDES = List.of(
            Side.STOCK,
            Side.STOCK_AT_ITS_BEST,
            Side.RAFTNS,
            Side.RAFTNS_AT_ITS_BEST,
            Side.STOCK_AND_AGENT,
            Side.RAFTNS_AND_AGENT);
    private static final int LEFT = 170;
    private static final int TOP = 114;
    private static final int PITCH = 26;
    private static final int BAR_HEIGHT = 16;
    private static final int NUMBER_WIDTH = 56;

    /**
     * Holds the bars of one fault.
     *
     * @param unit says what is counted
     * @param runs of how many the counts are the medians
     */
    public record Panel(String title, String unit, Map<Side, Double> counts, int runs) {
        /** Adds these figures up within each run with this client, and takes the median of the sums. */
        public static Panel of(String title, String unit, Rounds rounds, String client, Figure... added) {
            Map<Side, Double> counts = new EnumMap<>(Side.class);
            rounds.runsByKind().forEach((kind, runs) -> {
                if (kind.client().equals(client)) {
                    List<Value> sums = runs.stream().map(run -> sum(run, added)).toList();
                    counts.put(kind.side(), Value.median(sums).amount());
                }
            });
            return new Panel(title, unit, counts, rounds.runs().size());
        }

        private static Value sum(Figures run, Figure... added) {
            return Value.of(Stream.of(added)
                    .mapToDouble(figure -> run.values().get(figure).amount())
                    .sum());
        }
    }

    private HeadlineChart() {}

    public static String svg(List<Panel> panels) {
        int runs = panels.stream().mapToInt(Panel::runs).min().orElseThrow();
        Svg svg = new Svg();
        svg.begin(
                TOP + SIDES.size() * PITCH + 12,
                "Two faults where a stored, agreed route table matters most, and a hung broker",
                "Less is better. \"At its best\", clients have tuned settings and no agent."
                        + (runs > 1 ? " Each figure is the median of " + runs + " runs." : ""));
        for (int row = 0; row < SIDES.size(); row++) {
            svg.text("count", Svg.MARGIN, TOP + row * PITCH + 12, SIDES.get(row).title());
        }
        int width = (Svg.WIDTH - LEFT) / panels.size();
        for (int column = 0; column < panels.size(); column++) {
            draw(svg, panels.get(column), LEFT + column * width, width - NUMBER_WIDTH);
        }
        return svg.end();
    }

    private static void draw(Svg svg, Panel panel, int left, int longest) {
        svg.text("side", left, TOP - 30, panel.title());
        svg.text("note", left, TOP - 13, panel.unit());
        double most = panel.counts().values().stream().reduce(1.0, Math::max);
        for (Side side : SIDES) {
            if (panel.counts().containsKey(side)) {
                double count = panel.counts().get(side);
                int top = TOP + SIDES.indexOf(side) * PITCH;
                int length = Math.max(2, (int) Math.round(longest * count / most));
                svg.add(
                        "<rect class='%s' x='%d' y='%d' width='%d' height='%d'/>",
                        count > 0 ? "failed" : "recovered", left, top, length, BAR_HEIGHT);
                svg.text("count", left + length + 6, top + 12, Value.text(count));
            }
        }
    }
}
