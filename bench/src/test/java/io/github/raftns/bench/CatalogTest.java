package io.github.raftns.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.raftns.bench.outage.FullRestart;
import io.github.raftns.bench.outage.MasterLoss;
import io.github.raftns.bench.outage.ProxyEvent;
import io.github.raftns.bench.outage.ProxyOutage;
import io.github.raftns.bench.report.JsonResult;
import io.github.raftns.bench.report.Report;
import io.github.raftns.bench.report.Row;
import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Benchmark;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Pace;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which benchmarks a command line selects, and what it writes. */
final class CatalogTest {
    private final Catalog catalog = new Catalog(Pace.FULL);

    private static Options options(String... changes) {
        Map<String, String> given = new TreeMap<>();
        Stream.concat(
                        Stream.of(
                                "subcommand=all",
                                "pattern=",
                                "quick=false",
                                "check=false",
                                "save=false",
                                "rounds=",
                                "withStock=true",
                                "stock=5.5.0",
                                "nodes=3",
                                "nodeFlags= ",
                                "commit=c0ffee",
                                "installation=none",
                                "former="),
                        Stream.of(changes))
                .forEach(argument -> given.put(argument.substring(0, argument.indexOf('=')), argument));
        return Options.parse(given.values().toArray(String[]::new));
    }

    private static Rounds flood(double seconds) {
        return new Rounds(List.of(), List.of(Figures.NONE.with(Figure.FLOOD_TIME, seconds)));
    }

    @Test
    void everySubcommandButCalmIsPartOfTheWholeRun() {
        assertThat(Stream.of("versus", "scale", "growth", "cost", "failover")
                        .flatMap(subcommand -> catalog.selection(subcommand).stream())
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(catalog.selection("all"));
        assertThat(catalog.selection("calm")).hasSize(2).doesNotContainAnyElementsOf(catalog.selection("all"));
    }

    @Test
    void aPatternSelectsByNameAndOneThatMatchesNothingListsTheNames() {
        assertThat(BenchMain.matching(catalog.selection("all"), "300x10000"))
                .extracting(Benchmark::name)
                .containsExactly("flood-300x10000-shared", "flood-300x10000-unshared");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BenchMain.matching(catalog.selection("versus"), "flood"))
                .withMessageContainingAll("no benchmark matches 'flood'", "write-visibility");
    }

    @Test
    void aPatternThatIsNoRegularExpressionIsNamed() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BenchMain.matching(catalog.selection("all"), "flood-("))
                .withMessageStartingWith("the pattern 'flood-(' is no regular expression (Unclosed group); give ");
    }

    @Test
    void growthIsTheLargeFloodOverTheSmallOne() {
        assertThat(catalog.rows(Map.of("flood-30x10000-shared", flood(2))))
                .noneMatch(row -> row.title().endsWith("growth of the time, times"));
        assertThat(catalog.rows(Map.of("flood-30x10000-shared", flood(2), "flood-300x10000-shared", flood(26))))
                .filteredOn(row -> row.title().endsWith("growth of the time, times"))
                .extracting(Row::ours)
                .containsExactly(Optional.of(Value.of(13)));
    }

    @Test
    void aRefusalInASmallerFloodIsShownToo() {
        Rounds refused = new Rounds(List.of(), List.of(Figures.NONE.with(Figure.REFUSALS, 1)));

        assertThat(catalog.rows(Map.of("flood-300x1000-shared", refused)))
                .filteredOn(row -> row.title().endsWith("refusals"))
                .extracting(Row::ours)
                .containsExactly(Optional.of(Value.of(1)));
    }

    @Test
    void oneRefusedUnregistrationInAMassShutdownMissesItsBound() {
        assertThat(Stream.of(0, 1).map(refused -> {
                    Rounds rounds =
                            new Rounds(List.of(), List.of(Figures.NONE.with(Figure.SHUTDOWN_REFUSALS, refused)));
                    JsonResult run =
                            new JsonResult(new TreeMap<>(), Map.of("flood-300x1000-shared", rounds), List.of());
                    return catalog.report(run).missesAMust();
                }))
                .containsExactly(false, true);
    }

    @Test
    void outagesAreARunOfTheirOwn() {
        assertThat(catalog.selection("outage"))
                .hasSize(22)
                .containsAll(Catalog.CHART)
                .doesNotContainAnyElementsOf(catalog.selection("all"));
        assertThat(options("subcommand=outage").pace().rounds()).isEqualTo(3);
        assertThat(options("subcommand=outage").writesPage()).isTrue();
        assertThat(options("subcommand=outage", "quick=true").writesPage()).isFalse();
    }

    @Test
    void theOutagesBehindAProxyHaveTheirOwnResultsWhetherTheyRunAloneOrNot() {
        Options all = options("subcommand=outage");
        Options alone = options("subcommand=outage", "pattern=proxy");

        assertThat(all.partOf(Catalog.PICTURED_HANG)).isEqualTo(all);
        assertThat(all.partOf(new ProxyOutage(ProxyEvent.DRAIN))).isEqualTo(alone);
        assertThat(alone.resultFile()).contains("outage-proxy-5.5.0.json");
        assertThat(alone.writesPage()).isTrue();
        assertThat(options("subcommand=outage", "pattern=proxy-drain").writesPage())
                .isFalse();
    }

    @Test
    void theChartUpdatesTheResultsThatItsEventsBelongTo() {
        Options chart = options("subcommand=outage", "pattern=chart");

        assertThat(chart.updates()).isTrue();
        assertThat(chart.partOf(Catalog.PICTURED_SPLIT).resultFile()).contains("outage-tables-5.5.0.json");
        assertThat(chart.partOf(Catalog.PICTURED_HANG).resultFile()).contains("outage-5.5.0.json");
        assertThat(options("subcommand=outage").updates()).isFalse();
    }

    @Test
    void theCostUpdatesTheResultsOfTheWholeRun() {
        Options cost = options("subcommand=cost");

        assertThat(cost.updates()).isTrue();
        assertThat(catalog.selection("cost"))
                .extracting(scenario -> cost.partOf(scenario).resultFile().orElseThrow())
                .containsExactly("all-5.5.0.json", "all-5.5.0.json");
    }

    @ParameterizedTest
    @CsvSource({
        "save=true,  check=true,     true",
        "save=false, check=true,     false",
        "save=true,  quick=true,     false",
        "save=true,  rounds=1,       false",
        "save=true,  nodeFlags=-Dx=y, false"
    })
    void aPatternIsPublishedOnlyIfItIsSavedAndNothingIsAltered(String save, String other, boolean published) {
        Options options = options("subcommand=failover", "pattern=everything", save, other);

        assertThat(options.partOf(new FullRestart()).writesPage()).isEqualTo(published);
    }

    @Test
    void anOutageIsJudgedByTheSendsThatFailWithTheAgent() {
        Figures fine = hang(5, 9);

        assertThat(outageReport(fine).text()).contains("| 5 in 0.2 s ", "Musts: 2 met, 0 missed");
        assertThat(outageReport(fine.with(Figure.FAILED_SENDS, 6)).missesAMust())
                .isTrue();
        assertThat(outageReport(fine.with(Figure.CONSUMER_DELAY, 2)).missesAMust())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"600, 125, 20, false", "601, 90, 10, true", "400, 126, 10, true", "400, 90, 90, true"})
    void aHangIsNoWorseThanUnderStockAndEndsEarlyForUnorderedTopics(
            int failed, int closed, int closedIfUnordered, boolean missed) {
        Report report = outageReport(Map.of(
                new ApplicationKind(Side.STOCK, "4.7.1"), hang(400, 90),
                new ApplicationKind(Side.RAFTNS, "4.7.1"), hang(failed, closed),
                new ApplicationKind(Side.RAFTNS_AT_ITS_BEST, "4.7.1"), hang(20, closedIfUnordered),
                new ApplicationKind(Side.RAFTNS_AND_AGENT, "4.7.1"), hang(1, closed)));

        assertThat(report.missesAMust()).isEqualTo(missed);
    }

    private static Figures hang(int failedSends, int closedAfter) {
        return Figures.NONE
                .with(Figure.FAILED_SENDS, failedSends)
                .with(Figure.SLOWEST_RECOVERY, 0.2)
                .with(Figure.SLOW_SENDS, 0)
                .with(Figure.CONSUMER_DELAY, 0.1)
                .with(Figure.FENCE_TIME, closedAfter);
    }

    private Report outageReport(Figures withAgent) {
        return outageReport(Map.of(new ApplicationKind(Side.RAFTNS_AND_AGENT, "4.7.1"), withAgent));
    }

    private Report outageReport(Map<ApplicationKind, Figures> sides) {
        Rounds rounds = Rounds.ofOutage(List.of(sides));
        return new Report(
                List.of(),
                catalog.outageRows(Map.of("outage-broker-hangs", rounds)),
                List.of(),
                List.of(),
                new TreeMap<>());
    }

    @Test
    void theWholeRunWritesThePage() {
        assertThat(options().writesPage()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "subcommand=scale",
                "pattern=flood",
                "quick=true",
                "rounds=1",
                "withStock=false",
                "stock=4.9.7",
                "nodes=1",
                "nodeFlags=-Dsome=flag"
            })
    void anyOtherRunLeavesThePageAlone(String change) {
        assertThat(options(change).writesPage()).isFalse();
    }

    @Test
    void theWholeRunMeasuresEveryRowOfThePage() {
        assertThat(catalog.selection("all")).extracting(Benchmark::name).containsAll(PageRows.benchmarks());
    }

    @Test
    void theLossOfAMasterNeedsThreeControllers() {
        assertThat(Stream.of("nodes=3", "nodes=1", "stock=4.9.7")
                        .map(option -> options(option).canRun(MasterLoss.KILLED)))
                .containsExactly(true, false, false);
    }
}
