package io.github.raftns.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.scenario.Bound;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Scenario;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks how benchmark figures are rated, with values just on either side of each threshold. */
final class ComparisonTest {
    private static final Named SMALL =
            new Named("small", List.of(Bound.share(Figure.CPU, 0.2), Bound.absolute(Figure.LOG_ENTRIES, 0)));

    private record Named(String name, List<Bound> bounds) implements Scenario {
        @Override
        public Trial on(io.github.raftns.bench.cluster.Server server) {
            throw new UnsupportedOperationException("is not measured here");
        }
    }

    private static List<Figures> figures(Figure figure, double... repetitions) {
        return Arrays.stream(repetitions)
                .mapToObj(value -> new Figures(Map.of(figure, value)))
                .toList();
    }

    private static List<Figures> costs(double... micros) {
        return Arrays.stream(micros)
                .mapToObj(value -> new Figures(Map.of(Figure.CPU, value, Figure.LOG_ENTRIES, 0.0)))
                .toList();
    }

    private static List<String> missed(Row... rows) {
        return new Comparison(new TreeMap<>(), "stock", "ours", List.of(rows), List.of()).missed();
    }

    @Test
    void theMiddleRepetitionCounts() {
        assertThat(missed(new Row(SMALL, costs(90, 10, 11), costs(2.0, 2.2, 40))))
                .isEmpty();
        assertThat(missed(new Row(SMALL, costs(90, 10, 11), costs(2.0, 2.3, 40))))
                .containsExactly("small: server CPU 2.3 µs/op, must be at most 2.2 (0.20 of stock's)");
    }

    @Test
    void ofACountEachRepetitionCounts() {
        Named silent = new Named("silent", List.of(Bound.absolute(Figure.LOG_ENTRIES, 0)));
        List<Figures> none = figures(Figure.LOG_ENTRIES, 0, 0, 0);

        assertThat(missed(new Row(silent, none, none))).isEmpty();
        assertThat(missed(new Row(silent, none, figures(Figure.LOG_ENTRIES, 0, 0.5, 0))))
                .containsExactly("silent: log entries 0.5 per op, must be at most 0.0");
    }

    @Test
    void aCountThatShowsWorkIsReachedEachTime() {
        Named writing = new Named("writing", List.of(Bound.atLeast(Figure.LOG_ENTRIES, 1)));
        List<Figures> all = figures(Figure.LOG_ENTRIES, 1, 1, 1);

        assertThat(missed(new Row(writing, all, all))).isEmpty();
        assertThat(missed(new Row(writing, all, figures(Figure.LOG_ENTRIES, 1, 0.5, 1))))
                .containsExactly("writing: log entries 0.5 per op, must be at least 1.0");
    }

    @Test
    void aRatioAboveOneIsInOurFavour() {
        assertThat(new Row(SMALL, figures(Figure.RATE, 10), figures(Figure.RATE, 30)).ratio(Figure.RATE))
                .isEqualTo(3);
        assertThat(new Row(SMALL, figures(Figure.P99, 30), figures(Figure.P99, 10)).ratio(Figure.P99))
                .isEqualTo(3);
    }

    @Test
    void requestsAndAllElseHaveTablesOfTheirOwn() {
        Named memory = new Named("memory", List.of());
        Comparison found = new Comparison(
                new TreeMap<>(),
                "stock",
                "ours",
                List.of(
                        new Row(SMALL, costs(10), costs(2)),
                        new Row(memory, figures(Figure.LIVE_HEAP, 30), figures(Figure.LIVE_HEAP, 20))),
                List.of());

        assertThat(TableText.of(found).lines())
                .anySatisfy(line -> assertThat(line).startsWith("| small ").contains(" **5.0** |", " 10.0 / 2.0 |"))
                .anySatisfy(line -> assertThat(line)
                        .startsWith("| memory: live heap, MiB |")
                        .containsSubsequence("30.0 |", "20.0 |", "**1.5** |"));
    }
}
