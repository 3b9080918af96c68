package io.github.raftns.bench.scenario;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/** What one server did in one scenario; a figure that was not measured is absent. */
public record Figures(Map<Figure, Double> values) {
    public Figures {
        EnumMap<Figure, Double> copy = new EnumMap<>(Figure.class);
        copy.putAll(values);
        values = Collections.unmodifiableMap(copy);
    }

    public OptionalDouble of(Figure figure) {
        Double value = values.get(figure);
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    Figures with(Figure figure, double value) {
        Map<Figure, Double> more = new EnumMap<>(values);
        more.put(figure, value);
        return new Figures(more);
    }

    /**
     * What counts of several measurements, for each figure by itself: the middle one, or the most of a count.
     *
     * @param repetitions an odd number of them, with the same figures
     */
    public static Figures median(List<Figures> repetitions) {
        Map<Figure, Double> chosen = new EnumMap<>(Figure.class);
        for (Figure figure : repetitions.get(0).values().keySet()) {
            List<Double> sorted = repetitions.stream()
                    .map(repetition -> repetition.values().get(figure))
                    .sorted()
                    .toList();
            chosen.put(figure, sorted.get(figure.isCount() ? sorted.size() - 1 : sorted.size() / 2));
        }
        return new Figures(chosen);
    }
}
