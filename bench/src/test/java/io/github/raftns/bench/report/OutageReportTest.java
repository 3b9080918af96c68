package io.github.raftns.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.bench.scenario.Value;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

/** Checks the table, the JSON and the chart of an outage. */
final class OutageReportTest {
    private static final Figures ENDLESS = side(new Value(180, true), 0, 0, 0, 50, 50);
    private static final Figures RECOVERED = side(Value.of(9.5), 0, 0, 0, 100, 0);
    private static final ApplicationKind OLD = new ApplicationKind(Side.RAFTNS, "4.7.1");
    private static final ApplicationKind NEW = new ApplicationKind(Side.RAFTNS, "5.5.1");

    private static Figures side(Value end, Integer... failedPercent) {
        return Figures.NONE
                .with(new Timeline(List.of(failedPercent)))
                .with(Figure.SLOWEST_RECOVERY, end)
                .with(Figure.MEDIAN_RECOVERY, end)
                .with(Figure.FAILED_SENDS, 7);
    }

    private static Rounds rounds(Figures agent) {
        Map<ApplicationKind, Figures> sides = new LinkedHashMap<>();
        sides.put(new ApplicationKind(Side.STOCK, "4.7.1"), ENDLESS.with(Figure.FENCE_TIME, 117));
        sides.put(new ApplicationKind(Side.RAFTNS, "4.7.1"), ENDLESS.with(Figure.FENCE_TIME, 112));
        sides.put(new ApplicationKind(Side.RAFTNS_AT_ITS_BEST, "4.7.1"), ENDLESS.with(Figure.FENCE_TIME, 9));
        sides.put(new ApplicationKind(Side.RAFTNS_AND_AGENT, "4.7.1"), agent);
        return Rounds.ofOutage(List.of(sides));
    }

    private static Report report() {
        Row must = new Row("agent", Optional.empty(), Optional.of(Value.of(7)), Bound.atMost(5));
        List<OutageRow> rows = List.of(
                new OutageRow("failed sends", "a hang", Map.of(Side.RAFTNS, "7 in 9.5 s"), List.of(must)),
                new OutageRow("seconds until", "a drain", Map.of(Side.STOCK, "23.0"), List.of()));
        return new Report(List.of(), rows, List.of(), List.of(), new TreeMap<>());
    }

    private static String inChart(Rounds rounds, String path) throws XPathExpressionException {
        String svg = OutageChart.svg("<a> & b hang", rounds);
        return XPathFactory.newInstance().newXPath().evaluate(path, new InputSource(new StringReader(svg)));
    }

    @Test
    void eachTableHasOnlyTheColumnsThatWereMeasured() {
        assertThat(report().text().replaceAll(" +", " "))
                .containsSubsequence(
                        "| failed sends | raftns | must |",
                        "| a hang | 7 in 9.5 s | agent ≤ 5: **missed** |",
                        "| seconds until | stock |",
                        "Musts: 0 met, 1 missed");
    }

    @Test
    void theJsonHasTheAgentAndTheDataOfTheChart(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("outage.json");

        JsonResult result = new JsonResult(
                new TreeMap<>(Map.of("cores", "2")), Map.of("outage", rounds(RECOVERED)), List.of("other: failed"));
        result.write(file);

        assertThat(JsonResult.read(file)).isEqualTo(result);

        assertThat(Files.readString(file))
                .contains(
                        "\"raftns and the agent, 4.7.1\"",
                        "\"SLOWEST_RECOVERY_AT_LEAST\" : 180.0",
                        "[ 0, 0, 0, 100, 0 ]");
    }

    /** Only the first run has the old client. The medians of the figures add up to 22, and that of the sums is 31. */
    private static Rounds threeRuns() {
        return Rounds.ofOutage(List.of(
                Map.of(OLD, sends(500, 0), NEW, sends(1, 30)), Map.of(NEW, sends(2, 3)), Map.of(NEW, sends(90, 20))));
    }

    private static Figures sends(int failed, int slow) {
        return Figures.NONE.with(Figure.FAILED_SENDS, failed).with(Figure.SLOW_SENDS, slow);
    }

    @Test
    void aTableHasTheMedianOfTheRunsThatHadEachClient() {
        assertThat(threeRuns().applications()).isEqualTo(Map.of(OLD, sends(500, 0), NEW, sends(2, 20)));
    }

    @Test
    void theJsonKeepsEveryRun(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("outage.json");

        new JsonResult(new TreeMap<>(), Map.of("outage", threeRuns()), List.of()).write(file);

        assertThat(JsonResult.read(file).benchmarks()).containsEntry("outage", threeRuns());
    }

    @Test
    void aPanelHasTheMedianOfTheSumsAndTheChartSaysSoOnlyIfAllPanelsDo() {
        HeadlineChart.Panel panel =
                HeadlineChart.Panel.of("hang", "sends", threeRuns(), "5.5.1", Figure.FAILED_SENDS, Figure.SLOW_SENDS);
        HeadlineChart.Panel once = new HeadlineChart.Panel("split", "messages", Map.of(), 1);

        assertThat(panel.counts()).isEqualTo(Map.of(Side.RAFTNS, 31.0));
        assertThat(HeadlineChart.svg(List.of(panel))).contains("the median of 3 runs");
        assertThat(HeadlineChart.svg(List.of(panel, once))).doesNotContain("median");
    }

    @Test
    void aCountThatARaceDecidesIsShownAsMedianAndRange() {
        Figures raced = RECOVERED
                .with(Figure.MEDIAN_FAILED, 20.5)
                .with(Figure.FEWEST_FAILED, 12)
                .with(Figure.MOST_FAILED, 579);

        assertThat(OutageRow.failures(raced)).isEqualTo("20.5 (12 to 579)");
    }

    @Test
    void theChartSaysHowEachSideEnded() throws XPathExpressionException {
        assertThat(inChart(rounds(RECOVERED), "/*"))
                .containsSubsequence(
                        "Failed sends after <a> & b hang",
                        "tuned, unordered topics",
                        "7 in 180 s, no end",
                        "7 in 9.5 s",
                        "after 9.0 s, and stock after 117.0 s");
        assertThat(inChart(rounds(RECOVERED.with(Figure.FAILED_SENDS, 0)), "/*"))
                .contains("none");
    }

    @Test
    void aStepInWhichAllSendsFailFillsThePlotFromTheFaultOn() throws XPathExpressionException {
        Rounds rounds = rounds(RECOVERED);
        String fault = inChart(rounds, "//*[text()='fault']/@x");
        String top = inChart(rounds, "(//*[@class='sent'])[last()]/@y");

        assertThat(inChart(rounds, "(//*[@d])[last()]/@d")).contains("H" + fault + "V" + top + ".0H");
    }

    @Test
    void theChartLeavesOutStockIfItWasNotMeasured() throws XPathExpressionException {
        Rounds alone = Rounds.ofOutage(List.of(Map.of(new ApplicationKind(Side.RAFTNS, "5.5.1"), ENDLESS)));

        assertThat(inChart(alone, "count(//*[@d])")).isEqualTo("1");
    }

    @Test
    void thePageHasTheFiguresWithoutTheirBounds() {
        assertThat(report().withoutBounds().text()).contains("7 in 9.5 s").doesNotContainIgnoringCase("must", "missed");
    }
}
