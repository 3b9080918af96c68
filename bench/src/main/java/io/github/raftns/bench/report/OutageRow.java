package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * Holds one line of the table of outages.
 *
 * @param must bounds the slowest application with the agent, in seconds after the measured fence if a broker has
 *     failed, and otherwise in seconds after the event
 */
public record OutageRow(String title, Rounds rounds, Bound must) {
    static final List<String> COLUMNS = List.of(
            "seconds: slowest application (median)",
            "stock",
            "raftns",
            "with the agent",
            "stock: removal",
            "raftns: fence",
            "must, with the agent");

    /** Returns the figure that the bound applies to as a plain row. A fence that never came misses the bound. */
    Row checked() {
        Value from = rounds.agent(Figure.FENCE_TIME).orElse(Value.of(0));
        Optional<Value> delay = rounds.agent(Figure.SLOWEST_RECOVERY)
                .map(end -> new Value(end.amount() - from.amount(), end.cutShort() || from.cutShort()));
        return new Row(title, Optional.empty(), delay, must, Bound.NONE);
    }

    List<String> cells() {
        return List.of(
                title,
                recovery(rounds::stock),
                recovery(rounds::ours),
                recovery(rounds::agent),
                rounds.stock(Figure.FENCE_TIME).map(OutageRow::seconds).orElse(""),
                rounds.ours(Figure.FENCE_TIME).map(OutageRow::seconds).orElse(""),
                mustCell());
    }

    private String mustCell() {
        if (must.equals(Bound.NONE)) {
            return "";
        }
        String from = rounds.agent(Figure.FENCE_TIME).isPresent() ? "fence + " : "";
        return "≤ " + from + Value.text(must.limit()) + checked().outcome(must);
    }

    private static String recovery(Function<Figure, Optional<Value>> side) {
        return side.apply(Figure.SLOWEST_RECOVERY)
                .map(slowest -> {
                    Value median = side.apply(Figure.MEDIAN_RECOVERY).orElseThrow();
                    return (slowest.cutShort() ? noEnd(slowest) : seconds(slowest))
                            + (median.cutShort() ? "" : " (" + seconds(median) + ")");
                })
                .orElse("");
    }

    static String noEnd(Value limit) {
        return "no end within " + Value.text(limit.amount()) + " s";
    }

    /** Writes tenths, because sends are a tenth of a second apart. */
    static String seconds(Value time) {
        return time.cutShort() ? time.toString() : String.format(Locale.ROOT, "%.1f", time.amount());
    }
}
