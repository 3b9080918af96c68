package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Value;
import java.util.List;
import java.util.Optional;

/**
 * Holds one line of the table. A figure is empty if it was not measured or does not apply.
 *
 * @param must the bound that {@code --check} enforces
 */
public record Row(String title, Optional<Value> stock, Optional<Value> ours, Bound must) {
    static final List<String> COLUMNS = List.of("what", "stock", "raftns", "raftns / stock", "must");

    public boolean missesMust() {
        return check() == Bound.Outcome.MISSED;
    }

    Bound.Outcome check() {
        return must.check(stock, ours);
    }

    List<String> cells() {
        return List.of(title, text(stock), text(ours), ratio(), must.equals(Bound.NONE) ? "" : must + outcome());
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

    /** Returns the words that follow the bound in its cell. */
    String outcome() {
        return switch (check()) {
            case MET -> ": met";
            case MISSED -> ": **missed**";
            case UNKNOWN -> ": not measured";
        };
    }
}
