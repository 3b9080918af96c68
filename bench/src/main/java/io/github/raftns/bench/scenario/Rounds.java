package io.github.raftns.bench.scenario;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Holds every round of one benchmark, in the order of measurement.
 *
 * @param stock empty if stock was not measured
 * @param applications the one round of an outage, which has no others
 */
public record Rounds(List<Figures> stock, List<Figures> ours, Map<ApplicationKind, Figures> applications) {
    public Rounds {
        stock = List.copyOf(stock);
        ours = List.copyOf(ours);
        applications = Collections.unmodifiableMap(new LinkedHashMap<>(applications));
    }

    public Rounds(List<Figures> stock, List<Figures> ours) {
        this(stock, ours, Map.of());
    }

    public Optional<Value> stock(Figure figure) {
        return summary(stock, figure);
    }

    public Optional<Value> ours(Figure figure) {
        return summary(ours, figure);
    }

    /** Returns the sum of a count, and otherwise the median. A round at or below it that was cut short could raise it. */
    private static Optional<Value> summary(List<Figures> rounds, Figure figure) {
        List<Value> sorted = rounds.stream()
                .map(round -> round.values().get(figure))
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingDouble(Value::amount))
                .toList();
        if (sorted.isEmpty()) {
            return Optional.empty();
        }
        if (figure.isCount()) {
            return Optional.of(
                    Value.of(sorted.stream().mapToDouble(Value::amount).sum()));
        }
        int middle = sorted.size() / 2;
        return Optional.of(new Value(
                sorted.get(middle).amount(), sorted.stream().limit(middle + 1L).anyMatch(Value::cutShort)));
    }
}
