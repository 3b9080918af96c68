package io.github.raftns.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how figures are rated and written, with values just on either side of each bound. */
final class ReportTest {
    private static final Bound FIFTH = Bound.timesStock(1 / 5.0);

    @TempDir
    private Path directory;

    private static List<Figures> rounds(Figure figure, double... amounts) {
        return Arrays.stream(amounts)
                .mapToObj(amount -> Figures.NONE.with(figure, amount))
                .toList();
    }

    private static Row row(Figure figure, List<Figures> stock, List<Figures> ours, Bound must) {
        Rounds rounds = new Rounds(stock, ours);
        return new Row("row", rounds.stock(figure), rounds.ours(figure), must);
    }

    @Test
    void theMiddleRoundCounts() {
        List<Figures> stock = rounds(Figure.CPU, 90, 10, 11);

        assertThat(row(Figure.CPU, stock, rounds(Figure.CPU, 2.0, 2.2, 40), FIFTH)
                        .cells())
                .containsExactly("row", "11", "2.20", "0.20", "≤ stock / 5: met");
        assertThat(row(Figure.CPU, stock, rounds(Figure.CPU, 2.0, 2.3, 40), FIFTH)
                        .missesMust())
                .isTrue();
    }

    @Test
    void aFaultInOneRoundMissesABoundOfZero() {
        assertThat(row(Figure.FENCES, List.of(), rounds(Figure.FENCES, 0, 0, 0), Bound.atMost(0))
                        .missesMust())
                .isFalse();
        assertThat(row(Figure.FENCES, List.of(), rounds(Figure.FENCES, 0, 1, 0), Bound.atMost(0))
                        .missesMust())
                .isTrue();
    }

    @Test
    void aFloodThatWasGivenUpIsShownAsALowerLimit() {
        List<Figures> givenUp = List.of(Figures.NONE.with(Figure.FLOOD_TIME, new Value(100, true)));

        assertThat(row(Figure.FLOOD_TIME, givenUp, rounds(Figure.FLOOD_TIME, 10), FIFTH)
                        .cells())
                .containsSequence("> 100", "10", "< 0.10", "≤ stock / 5: met");
        assertThat(row(Figure.FLOOD_TIME, givenUp, givenUp, Bound.timesStock(1.5))
                        .cells())
                .containsSequence("> 100", "> 100", "", "≤ stock x 1.5: **missed**");
    }

    @Test
    void aBoundJustBelowStockIsNotRoundedToStock() {
        assertThat(Bound.timesStock(0.9)).hasToString("≤ stock x 0.9");
        assertThat(Bound.timesStock(1 / 15.0)).hasToString("≤ stock / 15");
    }

    @Test
    void aBoundRelativeToStockIsNotMetWithoutStock() {
        assertThat(row(Figure.CPU, List.of(), rounds(Figure.CPU, 1), FIFTH).cells())
                .contains("≤ stock / 5: not measured");
    }

    @Test
    void theTextShowsMissedBoundsAndFailures() {
        Row lost = row(Figure.CPU, rounds(Figure.CPU, 10), rounds(Figure.CPU, 20), FIFTH);
        Report report = new Report(
                List.of(lost),
                List.of(),
                List.of(),
                List.of("flood: no leader"),
                new TreeMap<>(Map.of("commit", "c0ffee")));

        assertThat(report.missesAMust()).isTrue();
        assertThat(report.text())
                .doesNotContain("share of the CPU time")
                .contains("**Failed:** flood: no leader", "| commit | c0ffee |")
                .containsOnlyOnce("Musts: 0 met, 1 missed.");
    }

    @Test
    void theSecondTableShowsTheMiddleRoundOfEachShareThatWasMeasured() {
        Rounds flood = new Rounds(rounds(Figure.COMPILER_SHARE, 20), rounds(Figure.COMPILER_SHARE, 90, 40.6, 10));
        Report report =
                new Report(List.of(), List.of(), List.of(new CpuShareRow("flood", flood)), List.of(), new TreeMap<>());

        assertThat(report.text().replaceAll(" +", " "))
                .contains("| stock: JIT | raftns: JIT |\n", "| flood | 20 | 41 |\n");
    }

    @Test
    void theJsonFileHasEveryRound() throws IOException {
        Path file = directory.resolve("results/all.json");

        JsonResult result = new JsonResult(
                new TreeMap<>(Map.of("commit", "c0ffee")),
                Map.of(
                        "lookup",
                        new Rounds(
                                List.of(Figures.NONE.with(Figure.FLOOD_TIME, new Value(100, true))),
                                rounds(Figure.CPU, 1, 2))),
                List.of("flood: no leader"));

        result.write(file);

        assertThat(JsonResult.read(file)).isEqualTo(result);
        assertThat(Files.readString(file))
                .containsSubsequence("c0ffee", "\"lookup\"", "\"raftns\"", "\"CPU\" : 1.0", "\"CPU\" : 2.0");
    }

    @Test
    void theChartDrawsAHalfAsFarToTheLeftAsADoubleToTheRight() {
        assertThat(RatioChart.svg(List.of(bar("Lookups", 10, 5), bar("Lookups", 10, 20))))
                .containsSubsequence(
                        "'recovered' x='620.4' y='104' width='34.6'",
                        "0.5 x",
                        "'failed' x='655.0' y='124' width='34.6'",
                        "2 x");
    }

    @Test
    void theChartGroupsTheComparableRowsAndShowsBothFiguresWithTheirUnit() {
        Row withoutStock = row(Figure.CPU, List.of(), rounds(Figure.CPU, 1), FIFTH);

        String svg = RatioChart.svg(List.of(
                bar("Lookups", 10, 5),
                bar("Floods", 7, 9),
                bar("Lookups", 30, 20),
                new RatioChart.Bar("Elections", withoutStock, "s")));

        assertThat(svg)
                .containsSubsequence(">Lookups<", ">10<", ">5<", ">ms<", ">30<", ">20<", ">Floods<", ">7<", ">9<")
                .containsOnlyOnce(">Lookups<")
                .doesNotContain("Elections");
    }

    private static RatioChart.Bar bar(String group, double stock, double ours) {
        return new RatioChart.Bar(
                group, row(Figure.CPU, rounds(Figure.CPU, stock), rounds(Figure.CPU, ours), FIFTH), "ms");
    }
}
