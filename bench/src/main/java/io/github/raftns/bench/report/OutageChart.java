package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.bench.scenario.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws the failed sends of one outage over time, with one plot for each side. */
public final class OutageChart {
    private static final int LEFT = 236;
    private static final int RIGHT = Svg.WIDTH - 58;
    private static final int TOP = 58;
    private static final int PLOT_PITCH = 54;
    private static final int PLOT_HEIGHT = 44;
    private static final int AXIS_HEIGHT = 32;

    private final Map<String, Figures> sides = new LinkedHashMap<>();
    private final Svg svg = new Svg();
    private final long lastSecond;

    private OutageChart(Rounds rounds) {
        rounds.stock().stream().findFirst().ifPresent(stock -> sides.put("stock NameServers", stock));
        sides.put("raftns", rounds.ours().get(0));
        sides.put("raftns with the agent", rounds.agent().get(0));
        lastSecond = Timeline.secondOf(sides.values().stream()
                .mapToInt(figures -> figures.timeline().failedPercent().size())
                .reduce(1, Math::max));
    }

    /**
     * Returns the picture of the first round.
     *
     * @param event completes the words "Failed sends after"
     * @param client the release of the applications' client
     */
    public static String svg(String event, String client, Rounds rounds) {
        return new OutageChart(rounds).draw("Failed sends after " + event, client);
    }

    private String draw(String title, String client) {
        int bottom = TOP + sides.size() * PLOT_PITCH;
        svg.begin(
                bottom + AXIS_HEIGHT,
                title,
                "Unchanged applications with RocketMQ client " + client + ", on two brokers");
        legend("failed", RIGHT - 150, "failed");
        legend("sent", RIGHT - 80, "succeeded");
        int baseline = TOP;
        for (Map.Entry<String, Figures> side : sides.entrySet()) {
            baseline += PLOT_PITCH;
            label(side.getKey(), side.getValue(), baseline);
            plot(side.getValue().timeline().failedPercent(), baseline);
        }
        axis(bottom);
        return svg.end();
    }

    private void legend(String style, int x, String words) {
        svg.add("<rect class='%s' x='%d' y='38' width='11' height='11'/>", style, x);
        svg.text("note", x + 16, 48, words);
    }

    private void label(String side, Figures figures, int baseline) {
        svg.text("side", Svg.MARGIN, baseline - 26, side);
        Value end = figures.values().get(Figure.SLOWEST_RECOVERY);
        if (end.cutShort()) {
            svg.text("failed", Svg.MARGIN, baseline - 8, OutageRow.noEnd(end));
        } else if (figures.values().get(Figure.FAILED_SENDS).amount() == 0) {
            svg.text("recovered", Svg.MARGIN, baseline - 8, "no failed send");
        } else {
            svg.text("recovered", Svg.MARGIN, baseline - 8, "last failed send after " + OutageRow.seconds(end) + " s");
        }
    }

    private void plot(List<Integer> failedPercent, int baseline) {
        double width = x(Timeline.secondOf(failedPercent.size())) - LEFT;
        svg.add(
                "<rect class='sent' x='%d' y='%d' width='%.1f' height='%d'/>",
                LEFT, baseline - PLOT_HEIGHT, width, PLOT_HEIGHT);
        StringBuilder outline = new StringBuilder();
        for (int step = 0; step < failedPercent.size(); step++) {
            double y = baseline - PLOT_HEIGHT * failedPercent.get(step) / 100.0;
            outline.append(String.format(Locale.ROOT, "V%.1fH%.1f", y, x(Timeline.secondOf(step + 1))));
        }
        svg.add("<path class='failed' d='M%d %d%sV%dZ'/>", LEFT, baseline, outline, baseline);
        svg.text("note", RIGHT + 6, baseline - PLOT_HEIGHT + 10, "100%");
        svg.text("note", RIGHT + 6, baseline - 1, "0");
    }

    private void axis(int bottom) {
        svg.add("<line x1='%1$.1f' x2='%1$.1f' y1='%2$d' y2='%3$d' stroke-dasharray='3 3'/>", x(0), TOP + 6, bottom);
        int interval = lastSecond > 90 ? 30 : 10;
        for (long second = 0; second <= lastSecond; second += interval) {
            svg.add("<line x1='%1$.1f' x2='%1$.1f' y1='%2$d' y2='%3$d'/>", x(second), bottom, bottom + 5);
            svg.add(
                    "<text x='%.1f' y='%d' text-anchor='middle'>%s</text>",
                    x(second), bottom + 19, second == 0 ? "fault" : second + " s");
        }
    }

    private double x(long second) {
        long first = Timeline.secondOf(0);
        return LEFT + (double) (RIGHT - LEFT) * (second - first) / (lastSecond - first);
    }
}
