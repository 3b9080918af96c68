package io.github.raftns.bench.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Holds every round of one benchmark, in the order of measurement.
 *
 * @param stock empty if stock was not measured
 * @param runs the rounds of an outage, which has no others. A later one may have fewer kinds of application
 */
public record Rounds(List<Figures> stock, List<Figures> ours, List<Map<ApplicationKind, Figures>> runs) {
    public Rounds {
        stock = List.copyOf(stock);
        ours = List.copyOf(ours);
        runs = runs.stream()
                .map(run -> Collections.unmodifiableMap(new LinkedHashMap<>(run)))
                .toList();
    }

    public Rounds(List<Figures> stock, List<Figures> ours) {
        this(stock, ours, List.of());
    }

    public static Rounds ofOutage(List<Map<ApplicationKind, Figures>> runs) {
        return new Rounds(List.of(), List.of(), runs);
    }

    /** Returns what each kind of application did in each run that had it. */
    public Map<ApplicationKind, List<Figures>> runsByKind() {
        Map<ApplicationKind, List<Figures>> byKind = new LinkedHashMap<>();
        runs.forEach(run -> run.forEach((kind, figures) ->
                byKind.computeIfAbsent(kind, any -> new ArrayList<>()).add(figures)));
        return byKind;
    }

    /** Returns the median of each figure of an outage, with the timeline of the first run. */
    public Map<ApplicationKind, Figures> applications() {
        Map<ApplicationKind, Figures> medians = new LinkedHashMap<>();
        runsByKind().forEach((kind, own) -> {
            Figures figures = own.get(0);
            for (Figure figure : own.get(0).values().keySet()) {
                figures = figures.with(figure, Value.median(values(own, figure)));
            }
            medians.put(kind, figures);
        });
        return medians;
    }

    public Optional<Value> stock(Figure figure) {
        return summary(stock, figure);
    }

    public Optional<Value> ours(Figure figure) {
        return summary(ours, figure);
    }

    /** Returns the sum of a count, and otherwise the median. */
    private static Optional<Value> summary(List<Figures> rounds, Figure figure) {
        List<Value> values = values(rounds, figure);
        if (values.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                figure.isCount()
                        ? Value.of(values.stream().mapToDouble(Value::amount).sum())
                        : Value.median(values));
    }

    private static List<Value> values(List<Figures> rounds, Figure figure) {
        return rounds.stream()
                .map(round -> round.values().get(figure))
                .filter(Objects::nonNull)
                .toList();
    }
}
