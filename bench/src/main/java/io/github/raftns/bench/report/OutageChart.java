package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.bench.scenario.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Draws the failed sends of one outage over time, with a row of plots for each side and a column for each client. */
public final class OutageChart {
    private static final int LEFT = 200;
    private static final int GAP = 24;
    private static final int TOP = 76;
    private static final int PLOT_PITCH = 48;
    private static final int PLOT_HEIGHT = 40;
    private static final int AXIS_HEIGHT = 32;
    private static final int NOTE_PITCH = 18;

    private static final Map<Side, String> MEANINGS = Map.of(
            Side.STOCK,
            "default settings",
            Side.STOCK_AT_ITS_BEST,
            "tuned client",
            Side.RAFTNS_AT_ITS_BEST,
            "tuned, unordered topics",
            Side.STOCK_AND_AGENT,
            "the agent's gain",
            Side.RAFTNS,
            "default client",
            Side.RAFTNS_AND_AGENT,
            "the agent's gain",
            Side.RESENDING,
            "may store a message twice");

    private final Map<ApplicationKind, Figures> results;
    private final List<Side> sides;
    private final List<String> clients;
    private final Svg svg = new Svg();
    private final long lastSecond;
    private final int plotWidth;

    private OutageChart(Rounds rounds) {
        results = rounds.applications();
        sides = results.keySet().stream()
                .map(ApplicationKind::side)
                .distinct()
                .sorted()
                .toList();
        clients = results.keySet().stream()
                .map(ApplicationKind::client)
                .distinct()
                .sorted()
                .toList();
        lastSecond = Timeline.secondOf(results.values().stream()
                .mapToInt(figures -> figures.timeline().failedPercent().size())
                .reduce(1, Math::max));
        plotWidth = (Svg.WIDTH - Svg.MARGIN - LEFT + GAP) / clients.size() - GAP;
    }

    /** @param event completes the words "Failed sends after" */
    public static String svg(String event, Rounds rounds) {
        return new OutageChart(rounds).draw("Failed sends after " + event);
    }

    private String draw(String title) {
        int bottom = TOP + sides.size() * PLOT_PITCH;
        Optional<String> clusterGain = clusterGain();
        svg.begin(
                bottom + AXIS_HEIGHT + (clusterGain.isPresent() ? 2 : 1) * NOTE_PITCH + 8,
                title,
                "Unchanged applications that start ten sends a second, to a topic on two brokers");
        legend("failed", Svg.WIDTH - 180, "failed");
        legend("sent", Svg.WIDTH - 110, "succeeded");
        for (Side side : sides) {
            svg.text("side", Svg.MARGIN, baseline(side) - 24, side.title());
            svg.text("note", Svg.MARGIN, baseline(side) - 8, MEANINGS.get(side));
        }
        results.forEach((kind, figures) -> plot(figures, left(kind.client()), baseline(kind.side())));
        for (String client : clients) {
            svg.text("side", left(client), TOP - 2, "client " + client);
            axis(left(client), bottom);
        }
        int note = bottom + AXIS_HEIGHT + 12;
        svg.text("note", Svg.MARGIN, note, "The agent moves sends away from the broker, with any NameServer.");
        clusterGain.ifPresent(words -> svg.text("note", Svg.MARGIN, note + NOTE_PITCH, words));
        return svg.end();
    }

    private Optional<String> clusterGain() {
        return fenceTime(Side.STOCK)
                .flatMap(stock -> fenceTime(Side.RAFTNS_AT_ITS_BEST)
                        .map(ours -> "For unordered topics, the cluster closes it for sending after "
                                + OutageRow.seconds(ours)
                                + " s, and stock after " + OutageRow.seconds(stock)
                                + " s."));
    }

    private Optional<Value> fenceTime(Side side) {
        return Optional.ofNullable(results.get(new ApplicationKind(side, clients.get(0))))
                .map(figures -> figures.values().get(Figure.FENCE_TIME));
    }

    private void legend(String style, int x, String words) {
        svg.add("<rect class='%s' x='%d' y='38' width='11' height='11'/>", style, x);
        svg.text("note", x + 16, 48, words);
    }

    private void plot(Figures figures, int left, int baseline) {
        List<Integer> failedPercent = figures.timeline().failedPercent();
        svg.add(
                "<rect class='sent' x='%d' y='%d' width='%.1f' height='%d'/>",
                left, baseline - PLOT_HEIGHT, x(Timeline.secondOf(failedPercent.size())), PLOT_HEIGHT);
        StringBuilder outline = new StringBuilder();
        for (int step = 0; step < failedPercent.size(); step++) {
            double y = baseline - PLOT_HEIGHT * failedPercent.get(step) / 100.0;
            outline.append(String.format(Locale.ROOT, "V%.1fH%.1f", y, left + x(Timeline.secondOf(step + 1))));
        }
        svg.add("<path class='failed' d='M%d %d%sV%dZ'/>", left, baseline, outline, baseline);
        Value count = figures.values().get(Figure.FAILED_SENDS);
        svg.textEndingAt(
                "count",
                left + plotWidth - 4,
                baseline - PLOT_HEIGHT + 12,
                count.amount() == 0 ? "none" : OutageRow.failures(figures));
    }

    private void axis(int left, int bottom) {
        svg.add(
                "<line x1='%1$.1f' x2='%1$.1f' y1='%2$d' y2='%3$d' stroke-dasharray='3 3'/>",
                left + x(0), TOP + 6, bottom);
        int interval = lastSecond > 90 ? 60 : 15;
        for (long second = 0; second <= lastSecond; second += interval) {
            svg.add("<line x1='%1$.1f' x2='%1$.1f' y1='%2$d' y2='%3$d'/>", left + x(second), bottom, bottom + 5);
            svg.add(
                    "<text x='%.1f' y='%d' text-anchor='middle'>%s</text>",
                    left + x(second), bottom + 19, second == 0 ? "fault" : second + " s");
        }
    }

    private int left(String client) {
        return LEFT + clients.indexOf(client) * (plotWidth + GAP);
    }

    private int baseline(Side side) {
        return TOP + (sides.indexOf(side) + 1) * PLOT_PITCH;
    }

    /** Returns the distance from the left edge of a plot. */
    private double x(long second) {
        long first = Timeline.secondOf(0);
        return (double) plotWidth * (second - first) / (lastSecond - first);
    }
}
