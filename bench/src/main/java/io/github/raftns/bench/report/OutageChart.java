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

/**
 * Draws the failed sends of one outage over time as an SVG, with one plot for each side. The picture follows the
 * reader's colour scheme, and has its own background so that it is also legible on a page with the other scheme.
 */
public final class OutageChart {
    private static final int WIDTH = 800;
    private static final int MARGIN = 20;
    private static final int LEFT = 236;
    private static final int RIGHT = WIDTH - 58;
    private static final int TOP = 58;
    private static final int PLOT_PITCH = 54;
    private static final int PLOT_HEIGHT = 44;
    private static final int AXIS_HEIGHT = 32;

    private static final String STYLE = """
            <style>
            text { font: 12px -apple-system, "Segoe UI", Helvetica, Arial, sans-serif; fill: #59636e }
            .title, .side { font-size: 14px; font-weight: 600; fill: #1f2328 }
            .title { font-size: 16px }
            .background { fill: #ffffff; stroke: #d1d9e0 }
            .sent { fill: #d3f0db }
            .failed { fill: #cf222e }
            .recovered { fill: #1a7f37 }
            line { stroke: #59636e }
            @media (prefers-color-scheme: dark) {
              text { fill: #9198a1 }
              .title, .side { fill: #f0f6fc }
              .background { fill: #0d1117; stroke: #3d444d }
              .sent { fill: #173625 }
              .failed { fill: #f85149 }
              .recovered { fill: #3fb950 }
              line { stroke: #9198a1 }
            }
            </style>
            """;

    private final Map<String, Figures> sides = new LinkedHashMap<>();
    private final StringBuilder svg = new StringBuilder();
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
        int height = bottom + AXIS_HEIGHT;
        add(
                "<svg xmlns='http://www.w3.org/2000/svg' width='%1$d' height='%2$d' viewBox='0 0 %1$d %2$d' role='img'>",
                WIDTH, height);
        add("<title>%s</title>", escaped(title));
        svg.append(STYLE);
        add("<rect class='background' x='0.5' y='0.5' width='%d' height='%d' rx='6'/>", WIDTH - 1, height - 1);
        text("title", MARGIN, 29, title);
        text("note", MARGIN, 48, "Unchanged applications with RocketMQ client " + client + ", on two brokers");
        legend("failed", RIGHT - 150, "failed");
        legend("sent", RIGHT - 80, "succeeded");
        int baseline = TOP;
        for (Map.Entry<String, Figures> side : sides.entrySet()) {
            baseline += PLOT_PITCH;
            label(side.getKey(), side.getValue(), baseline);
            plot(side.getValue().timeline().failedPercent(), baseline);
        }
        axis(bottom);
        return svg.append("</svg>\n").toString();
    }

    private void legend(String style, int x, String words) {
        add("<rect class='%s' x='%d' y='38' width='11' height='11'/>", style, x);
        text("note", x + 16, 48, words);
    }

    private void label(String side, Figures figures, int baseline) {
        text("side", MARGIN, baseline - 26, side);
        Value end = figures.values().get(Figure.SLOWEST_RECOVERY);
        if (end.cutShort()) {
            text("failed", MARGIN, baseline - 8, OutageRow.noEnd(end));
        } else if (figures.values().get(Figure.FAILED_SENDS).amount() == 0) {
            text("recovered", MARGIN, baseline - 8, "no failed send");
        } else {
            text("recovered", MARGIN, baseline - 8, "last failed send after " + OutageRow.seconds(end) + " s");
        }
    }

    private void plot(List<Integer> failedPercent, int baseline) {
        double width = x(Timeline.secondOf(failedPercent.size())) - LEFT;
        add(
                "<rect class='sent' x='%d' y='%d' width='%.1f' height='%d'/>",
                LEFT, baseline - PLOT_HEIGHT, width, PLOT_HEIGHT);
        StringBuilder outline = new StringBuilder();
        for (int step = 0; step < failedPercent.size(); step++) {
            double y = baseline - PLOT_HEIGHT * failedPercent.get(step) / 100.0;
            outline.append(String.format(Locale.ROOT, "V%.1fH%.1f", y, x(Timeline.secondOf(step + 1))));
        }
        add("<path class='failed' d='M%d %d%sV%dZ'/>", LEFT, baseline, outline, baseline);
        text("note", RIGHT + 6, baseline - PLOT_HEIGHT + 10, "100%");
        text("note", RIGHT + 6, baseline - 1, "0");
    }

    private void axis(int bottom) {
        add("<line x1='%1$.1f' x2='%1$.1f' y1='%2$d' y2='%3$d' stroke-dasharray='3 3'/>", x(0), TOP + 6, bottom);
        int interval = lastSecond > 90 ? 30 : 10;
        for (long second = 0; second <= lastSecond; second += interval) {
            add("<line x1='%1$.1f' x2='%1$.1f' y1='%2$d' y2='%3$d'/>", x(second), bottom, bottom + 5);
            add(
                    "<text x='%.1f' y='%d' text-anchor='middle'>%s</text>",
                    x(second), bottom + 19, second == 0 ? "fault" : second + " s");
        }
    }

    private double x(long second) {
        long first = Timeline.secondOf(0);
        return LEFT + (double) (RIGHT - LEFT) * (second - first) / (lastSecond - first);
    }

    private void text(String style, int x, int y, String words) {
        add("<text class='%s' x='%d' y='%d'>%s</text>", style, x, y, escaped(words));
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is no dependency of this module
    private void add(String format, Object... arguments) {
        svg.append(String.format(Locale.ROOT, format, arguments)).append('\n');
    }

    private static String escaped(String words) {
        return words.replace("&", "&amp;").replace("<", "&lt;");
    }
}
