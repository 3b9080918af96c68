package io.github.raftns.bench.scenario;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Holds what one side did in one round. A figure that was not measured is absent. */
public record Figures(Map<Figure, Value> values, Timeline timeline) {
    public static final Figures NONE = new Figures(Map.of(), Timeline.NONE);

    public Figures {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    public Figures with(Figure figure, double amount) {
        return with(figure, Value.of(amount));
    }

    public Figures with(Figure figure, Value value) {
        Map<Figure, Value> more = new TreeMap<>(values);
        more.put(figure, value);
        return new Figures(more, timeline);
    }

    public Figures with(Timeline other) {
        return new Figures(values, other);
    }

    @Override
    public String toString() {
        return values.entrySet().stream()
                .map(each -> (each.getKey().title() + " " + each.getValue() + " "
                                + each.getKey().unit())
                        .strip())
                .collect(Collectors.joining("; "));
    }
}
