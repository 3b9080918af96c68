package io.github.raftns.bench.scenario;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A figure of ours that must not be worse than a share of stock's, or than a number.
 *
 * @param limit the share, or the number in the figure's unit
 * @param ofStock whether it is a share
 * @param lower whether the figure must be at least so much, else at most
 */
public record Bound(Figure figure, double limit, boolean ofStock, boolean lower) {
    public static Bound share(Figure figure, double limit) {
        return new Bound(figure, limit, true, figure.moreIsBetter());
    }

    public static Bound absolute(Figure figure, double limit) {
        return new Bound(figure, limit, false, figure.moreIsBetter());
    }

    /** Of a cost that shows that the work was done. */
    public static Bound atLeast(Figure figure, double limit) {
        return new Bound(figure, limit, false, true);
    }

    /** The figures that it is checked against: {@link Figures#median}, but of a count that must be reached the least. */
    public Figures among(List<Figures> repetitions) {
        return lower && figure.isCount()
                ? Collections.min(repetitions, Comparator.comparingDouble(each -> each.of(figure)
                        .orElseThrow()))
                : Figures.median(repetitions);
    }

    public boolean holds(Figures stock, Figures ours) {
        double found = ours.of(figure).orElseThrow();
        return lower ? found >= limit(stock) : found <= limit(stock);
    }

    private double limit(Figures stock) {
        return ofStock ? limit * stock.of(figure).orElseThrow() : limit;
    }

    /** What was wanted and what was found. */
    public String describe(Figures stock, Figures ours) {
        return "%s %s %s, must be %s %s%s"
                .formatted(
                        figure.title(),
                        Figure.text(ours.of(figure).orElseThrow()),
                        figure.unit(),
                        lower ? "at least" : "at most",
                        Figure.text(limit(stock)),
                        ofStock ? " (%.2f of stock's)".formatted(limit) : "");
    }
}
