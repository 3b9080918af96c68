package io.github.raftns.bench;

import io.github.raftns.bench.outage.TableOutage;
import io.github.raftns.bench.report.OutageRow;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Value;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Makes the rows of a fault in which separate route tables differ. They have no bounds. */
final class TableOutageRows {
    private static final String TABLE = "in one minute, without the agent";

    private TableOutageRows() {}

    static List<OutageRow> of(TableOutage outage, Rounds rounds) {
        Map<Side, Map<Figure, Value>> sides = new EnumMap<>(Side.class);
        rounds.applications().forEach((kind, figures) -> sides.put(kind.side(), figures.values()));
        List<Figure> shown = switch (outage.event()) {
            case SPLIT -> List.of(Figure.REPEATED, Figure.UNCONSUMED, Figure.CONSUMER_DELAY);
            case ONE_RESTARTS, ALL_RESTART ->
                List.of(
                        Figure.FAILED_SENDS,
                        Figure.NO_ROUTE,
                        Figure.AUTO_CREATED,
                        Figure.REPEATED,
                        Figure.CONSUMER_DELAY);
            case CHANGES_WHILE_DOWN, CHANGES_WHILE_HUNG -> List.of(Figure.SENDS_TO_DRAINED, Figure.SENDS_TO_DELETED);
        };
        return shown.stream()
                .map(figure -> OutageRow.of(
                        TABLE,
                        title(outage, figure),
                        sides,
                        side -> figure == Figure.CONSUMER_DELAY
                                ? OutageRow.seconds(side.get(figure))
                                : side.get(figure).toString(),
                        List.of()))
                .toList();
    }

    private static String title(TableOutage outage, Figure figure) {
        return switch (figure) {
            case SENDS_TO_DRAINED, SENDS_TO_DELETED -> figure.title() + " " + outage.title();
            case CONSUMER_DELAY -> outage.title() + ": longest delay, s";
            default -> outage.title() + ": " + figure.title();
        };
    }
}
