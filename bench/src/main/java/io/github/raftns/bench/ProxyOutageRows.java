package io.github.raftns.bench;

import io.github.raftns.bench.outage.ProxyOutage;
import io.github.raftns.bench.report.Bound;
import io.github.raftns.bench.report.OutageRow;
import io.github.raftns.bench.report.Row;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Value;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes the rows of one outage behind RocketMQ's proxy, and sets their bounds. */
final class ProxyOutageRows {
    private static final String SENDS = "gRPC: s until the last affected send (failed, slow)";
    private static final String UNCONSUMED = "gRPC: messages that were never consumed";
    private static final String READS = "gRPC, healthy broker: longest delay of a read, s (failed acknowledgements)";

    /** The cycles of two proxies' caches differ by up to a second. */
    private static final Bound NO_WORSE = Bound.stockPlus(1);

    private static final Bound AFTER_PAUSE = Bound.stockPlus(3);

    /** With default settings, a hang outlasts the measurement on both sides. So this bounds their failed sends. */
    private static final Bound DURING_HANG = Bound.timesStock(1.5);

    private final ProxyOutage outage;
    private final Map<Side, Map<Figure, Value>> sides = new EnumMap<>(Side.class);

    private ProxyOutageRows(ProxyOutage outage, Rounds rounds) {
        this.outage = outage;
        rounds.applications().forEach((kind, figures) -> sides.put(kind.side(), figures.values()));
    }

    static List<OutageRow> of(ProxyOutage outage, Rounds rounds) {
        ProxyOutageRows rows = new ProxyOutageRows(outage, rounds);
        return outage.event().hasHealthyBroker()
                ? List.of(rows.sends(), rows.unconsumed(), rows.reads())
                : List.of(rows.sends(), rows.unconsumed());
    }

    private OutageRow sends() {
        Bound withAgent = switch (outage.event()) {
            case ONLY_BROKER_PAUSES -> AFTER_PAUSE;
            case BROKER_HANGS, HOST_HANGS, DRAIN -> Bound.atMost(1);
            case MASTER_KILLED, NEW_TOPIC -> Bound.atMost(2);
        };
        Row without = switch (outage.event()) {
            case ONLY_BROKER_PAUSES -> must(Side.RAFTNS, Figure.SLOWEST_RECOVERY, AFTER_PAUSE);
            case BROKER_HANGS, HOST_HANGS -> must(Side.RAFTNS, Figure.FAILED_SENDS, DURING_HANG);
            case MASTER_KILLED, DRAIN, NEW_TOPIC -> must(Side.RAFTNS, Figure.SLOWEST_RECOVERY, NO_WORSE);
        };
        return row(
                SENDS,
                side -> OutageRow.seconds(side.get(Figure.SLOWEST_RECOVERY)) + " (" + side.get(Figure.FAILED_SENDS)
                        + ", " + side.get(Figure.SLOW_SENDS) + ")",
                List.of(without, must(Side.RAFTNS_AND_AGENT, Figure.SLOWEST_RECOVERY, withAgent)));
    }

    private OutageRow unconsumed() {
        return row(UNCONSUMED, side -> side.get(Figure.UNCONSUMED).toString(), mustBeZero(Figure.UNCONSUMED));
    }

    private OutageRow reads() {
        return row(
                READS,
                side -> OutageRow.seconds(side.get(Figure.CONSUMER_DELAY)) + " ("
                        + side.get(Figure.FAILED_ACKNOWLEDGEMENTS) + ")",
                mustBeZero(Figure.FAILED_ACKNOWLEDGEMENTS));
    }

    private List<Row> mustBeZero(Figure figure) {
        return Stream.of(Side.RAFTNS, Side.RAFTNS_AND_AGENT)
                .map(side -> must(side, figure, Bound.atMost(0)))
                .toList();
    }

    private OutageRow row(String table, Function<Map<Figure, Value>, String> text, List<Row> musts) {
        return OutageRow.of(table, outage.title(), sides, text, musts);
    }

    private Row must(Side side, Figure figure, Bound bound) {
        return new Row(side.title(), value(Side.STOCK, figure), value(side, figure), bound);
    }

    private Optional<Value> value(Side side, Figure figure) {
        return Optional.ofNullable(sides.get(side)).map(figures -> figures.get(figure));
    }
}
