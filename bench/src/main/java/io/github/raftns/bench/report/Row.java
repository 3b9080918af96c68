package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Value;
import java.util.List;
import java.util.Optional;

/**
 * Holds one line of the table. A figure is empty if it was not measured or does not apply.
 *
 * @param must the bound that {@code --check} enforces
 * @param aim the bound to tune towards
 */
public record Row(String title, Optional<Value> stock, Optional<Value> ours, Bound must, Bound aim) {
    static final List<String> COLUMNS = List.of("what", "stock", "raftns", "raftns / stock", "must", "aim");

    boolean missesMust() {
        return must.check(stock, ours) == Bound.Outcome.MISSED;
    }

    List<String> cells() {
        return List.of(title, text(stock), text(ours), ratio(), cell(must), cell(aim));
    }

    private static String text(Optional<Value> value) {
        return value.map(Value::toString).orElse("");
    }

    /** Returns nothing if the sides cannot be compared. */
    String ratio() {
        if (stock.isEmpty() || ours.isEmpty() || stock.get().amount() == 0) {
            return "";
        }
        String ratio = Value.text(ours.get().amount() / stock.get().amount());
        if (stock.get().cutShort()) {
            return ours.get().cutShort() ? "" : "< " + ratio;
        }
        return ours.get().cutShort() ? "> " + ratio : ratio;
    }

    private String cell(Bound bound) {
        return bound.equals(Bound.NONE) ? "" : bound + outcome(bound);
    }

    /** Returns the words that follow a bound in its cell. */
    String outcome(Bound bound) {
        return switch (bound.check(stock, ours)) {
            case MET -> ": met";
            case MISSED -> ": **missed**";
            case UNKNOWN -> ": not measured";
        };
    }
}
