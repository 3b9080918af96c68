package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Value;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * Sets the most that a figure of raftns may be.
 *
 * @param limit a number in the figure's unit, or a multiple of stock's figure
 * @param ofStock whether it is such a multiple
 * @param margin is added to a multiple, in the figure's unit
 */
public record Bound(double limit, boolean ofStock, double margin) {
    /** Stands for a figure without a bound. */
    public static final Bound NONE = atMost(Double.POSITIVE_INFINITY);

    enum Outcome {
        MET,
        MISSED,
        UNKNOWN
    }

    public static Bound atMost(double limit) {
        return new Bound(limit, false, 0);
    }

    public static Bound timesStock(double factor) {
        return new Bound(factor, true, 0);
    }

    public static Bound stockPlus(double margin) {
        return new Bound(1, true, margin);
    }

    /** A measurement that was given up counts against raftns, whichever side it was. */
    Outcome check(Optional<Value> stock, Optional<Value> ours) {
        if (equals(NONE) || ours.isEmpty() || (ofStock && stock.isEmpty())) {
            return Outcome.UNKNOWN;
        }
        double most = ofStock ? limit * stock.get().amount() + margin : limit;
        return !ours.get().cutShort() && ours.get().amount() <= most ? Outcome.MET : Outcome.MISSED;
    }

    @Override
    public String toString() {
        if (!ofStock) {
            return (limit == 0 ? "" : "≤ ")
                    + BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString();
        }
        if (limit == 1) {
            return margin == 0 ? "≤ stock" : "≤ stock + " + margin;
        }
        long divisor = Math.round(1 / limit);
        return limit == 1.0 / divisor ? "≤ stock / " + divisor : "≤ stock x " + limit;
    }
}
