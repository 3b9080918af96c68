package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Value;
import java.util.List;
import java.util.Map;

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

    /** @param unit says what is counted */
    public record Panel(String title, String unit, Map<Side, Double> counts) {}

    private HeadlineChart() {}

    public static String svg(List<Panel> panels) {
        Svg svg = new Svg();
        svg.begin(
                TOP + SIDES.size() * PITCH + 12,
                "What applications lose to three faults",
                "Less is better. \"At its best\", clients have tuned settings and no agent.");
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
