package io.github.raftns.bench.scenario;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Holds the amount of one figure.
 *
 * @param cutShort whether the measurement was given up, so that the true amount is larger
 */
public record Value(double amount, boolean cutShort) {
    public static Value of(double amount) {
        return new Value(amount, false);
    }

    /**
     * Returns the middle value, or the higher of two. The result counts as cut short if any value up to the middle
     * does, since that one's true amount could raise the median.
     */
    public static Value median(List<Value> values) {
        List<Value> sorted = values.stream()
                .sorted(Comparator.comparingDouble(Value::amount))
                .toList();
        int middle = sorted.size() / 2;
        return new Value(
                sorted.get(middle).amount(), sorted.stream().limit(middle + 1L).anyMatch(Value::cutShort));
    }

    /** Writes a number with about three digits, and a whole one without a fraction. */
    public static String text(double number) {
        if (number >= 100 || number == Math.rint(number)) {
            return String.format(Locale.ROOT, "%,.0f", number);
        }
        return new BigDecimal(number).round(new MathContext(number < 1 ? 2 : 3)).toPlainString();
    }

    @Override
    public String toString() {
        return (cutShort ? "> " : "") + text(amount);
    }
}
