package io.github.raftns.bench;

import io.github.raftns.bench.outage.Event;
import io.github.raftns.bench.outage.Outage;
import io.github.raftns.bench.report.Bound;
import io.github.raftns.bench.report.OutageRow;
import io.github.raftns.bench.report.Row;
import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Value;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Makes the rows of one outage with one release of the client, and sets their bounds. */
final class OutageRows {
    private static final String FAILED = "failed sends";
    private static final String SLOW = "successful sends that took over 1 s";
    private static final String DELAY = "longest delay of a read from the healthy broker, s";
    private static final String TIMES = "seconds until";

    /** Stock removes a hung broker after 90 to 125 s, by the phase of its registrations, and raftns after about 120 s. */
    private static final Bound NO_WORSE_UNTIL_LEASE_ENDS = Bound.timesStock(1.5);

    private static final Bound CLOSED_WHEN_LEASE_ENDS = Bound.stockPlus(35);

    /** In a short fault, the counts of failed sends differ by about ten between two sides with the same routes. */
    private static final Bound NO_WORSE = Bound.stockPlus(15);

    private final Outage outage;
    private final String client;
    private final Map<Side, Figures> sides = new EnumMap<>(Side.class);

    private OutageRows(Outage outage, String client, Rounds rounds) {
        this.outage = outage;
        this.client = client;
        rounds.applications().forEach((kind, figures) -> {
            if (kind.client().equals(client)) {
                sides.put(kind.side(), figures);
            }
        });
    }

    static List<OutageRow> of(Outage outage, Rounds rounds) {
        return rounds.applications().keySet().stream()
                .map(ApplicationKind::client)
                .distinct()
                .flatMap(client -> new OutageRows(outage, client, rounds).rows().stream())
                .toList();
    }

    /** Returns whether the row counts failed sends under a lasting fault, with the default time of the fence. */
    static boolean isHeadline(OutageRow row) {
        return row.table().equals(FAILED) && !row.title().matches(".*(for 15 s|fenceAfter).*");
    }

    private List<OutageRow> rows() {
        Event event = outage.event();
        if (!event.isFault()) {
            return List.of(change());
        }
        String title = outage.title() + ", " + client;
        List<Row> fewFail = new ArrayList<>(
                List.of(must(Side.RAFTNS_AND_AGENT, Figure.FAILED_SENDS, event == Event.DISK_HANGS ? 10 : 5)));
        if (event == Event.HOST_HANGS && sides.containsKey(Side.RESENDING)) {
            fewFail.add(must(Side.RESENDING, Figure.FAILED_SENDS, 0));
        }
        fewFail.addAll(besideStock(Figure.FAILED_SENDS, event.isLastingHang() ? NO_WORSE_UNTIL_LEASE_ENDS : NO_WORSE));
        List<OutageRow> rows = new ArrayList<>(List.of(
                row(FAILED, title, OutageRow::failures, fewFail),
                row(SLOW, title, side -> value(side, Figure.SLOW_SENDS).toString(), List.of()),
                row(
                        DELAY,
                        title,
                        seconds(Figure.CONSUMER_DELAY),
                        List.of(must(Side.RAFTNS_AND_AGENT, Figure.CONSUMER_DELAY, 1)))));
        if (event.passes()) {
            Row soon = must(Side.RAFTNS_AND_AGENT, Figure.USED_AGAIN, event == Event.BROKER_PAUSES ? 2 : 15);
            rows.add(row(TIMES, title + ": used again", seconds(Figure.USED_AGAIN), List.of(soon)));
        } else if (client.equals(Outage.OLD_CLIENT)) {
            rows.add(closedForSending());
        }
        return rows;
    }

    private OutageRow closedForSending() {
        List<Row> musts = new ArrayList<>();
        if (outage.event().isLastingHang()) {
            musts.addAll(besideStock(Figure.FENCE_TIME, CLOSED_WHEN_LEASE_ENDS));
            if (sides.containsKey(Side.RAFTNS_AT_ITS_BEST)) {
                musts.add(must(Side.RAFTNS_AT_ITS_BEST, Figure.FENCE_TIME, 20));
            }
        }
        OutageRow row = row(TIMES, outage.title() + ": closed for sending", seconds(Figure.FENCE_TIME), musts);
        // Each of the other sides has the same routes as one of these.
        row.figures().keySet().retainAll(List.of(Side.STOCK, Side.RAFTNS, Side.RAFTNS_AT_ITS_BEST));
        return row;
    }

    /** Bounds raftns with default settings by stock, if both were measured. */
    private List<Row> besideStock(Figure figure, Bound bound) {
        if (!sides.containsKey(Side.STOCK) || !sides.containsKey(Side.RAFTNS)) {
            return List.of();
        }
        return List.of(new Row(
                Side.RAFTNS.title(),
                Optional.of(value(sides.get(Side.STOCK), figure)),
                Optional.of(value(sides.get(Side.RAFTNS), figure)),
                bound));
    }

    private OutageRow change() {
        boolean isDrain = outage.event() == Event.DRAIN;
        return row(
                TIMES,
                outage.title() + (isDrain ? ": last send to it" : ": first read"),
                side -> seconds(Figure.SLOWEST_RECOVERY).apply(side) + " ("
                        + seconds(Figure.MEDIAN_RECOVERY).apply(side) + ")",
                List.of(must(Side.RAFTNS_AND_AGENT, Figure.SLOWEST_RECOVERY, isDrain ? 1 : 5)));
    }

    private OutageRow row(String table, String title, Function<Figures, String> text, List<Row> musts) {
        return OutageRow.of(table, title, sides, text, musts);
    }

    private Row must(Side side, Figure figure, double most) {
        return new Row(side.title(), Optional.empty(), Optional.of(value(sides.get(side), figure)), Bound.atMost(most));
    }

    private static Function<Figures, String> seconds(Figure figure) {
        return side -> OutageRow.seconds(value(side, figure));
    }

    private static Value value(Figures side, Figure figure) {
        return side.values().get(figure);
    }
}
