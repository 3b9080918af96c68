package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Bound;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Scenario;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one scenario found on both servers.
 *
 * @param allOfStock every repetition, in the order of their measurement
 * @param allOfOurs likewise, as many
 */
public record Row(Scenario scenario, List<Figures> allOfStock, List<Figures> allOfOurs) {
    public Row {
        allOfStock = List.copyOf(allOfStock);
        allOfOurs = List.copyOf(allOfOurs);
    }

    Figures stock() {
        return Figures.median(allOfStock);
    }

    Figures ours() {
        return Figures.median(allOfOurs);
    }

    /** Whether it is about requests, of which each costs something. */
    boolean isLoad() {
        return main() == Figure.CPU;
    }

    /** The figure that matters most: how long it took, or the CPU time that each request costs, or the memory. */
    Figure main() {
        return Stream.of(Figure.UNTIL_REGISTERED, Figure.CPU, Figure.CORE_SHARE, Figure.LIVE_HEAP, Figure.FIRST_ANSWER)
                .filter(figure -> ours().of(figure).isPresent())
                .findFirst()
                .orElseThrow();
    }

    /** How many times as much of it stock needs. */
    double ratio() {
        return ratio(main());
    }

    /** Above 1 where ours is better. */
    double ratio(Figure figure) {
        double ofStock = stock().of(figure).orElseThrow();
        double ofOurs = ours().of(figure).orElseThrow();
        return figure.moreIsBetter() ? ofOurs / ofStock : ofStock / ofOurs;
    }

    /** One line, to be shown as soon as it is known. */
    public String summary() {
        return "%s %s / %s %s, ratio %.1f"
                .formatted(
                        main().title(),
                        Figure.text(stock().of(main()).orElseThrow()),
                        Figure.text(ours().of(main()).orElseThrow()),
                        main().unit(),
                        ratio());
    }

    /** The bounds that do not hold, in words. */
    public List<String> missed() {
        return scenario.bounds().stream()
                .filter(bound -> !bound.holds(stock(), bound.among(allOfOurs)))
                .map((Bound bound) -> scenario.name() + ": " + bound.describe(stock(), bound.among(allOfOurs)))
                .toList();
    }
}
