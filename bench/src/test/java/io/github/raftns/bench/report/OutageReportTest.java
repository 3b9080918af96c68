package io.github.raftns.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.bench.scenario.Value;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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

    private static Figures side(Value end, Integer... failedPercent) {
        return Figures.NONE
                .with(new Timeline(List.of(failedPercent)))
                .with(Figure.SLOWEST_RECOVERY, end)
                .with(Figure.MEDIAN_RECOVERY, end)
                .with(Figure.FAILED_SENDS, 7);
    }

    private static Rounds rounds(Figures agent) {
        return new Rounds(List.of(ENDLESS), List.of(ENDLESS), List.of(agent));
    }

    private static Report report(Figures agent) {
        OutageRow row = new OutageRow("a hang", rounds(agent), Bound.atMost(1));
        return new Report(List.of(), List.of(row), List.of(), List.of(), new TreeMap<>());
    }

    private static String inChart(Rounds rounds, String path) throws XPathExpressionException {
        String svg = OutageChart.svg("<a> & b hang", "4.7.1", rounds);
        return XPathFactory.newInstance().newXPath().evaluate(path, new InputSource(new StringReader(svg)));
    }

    @Test
    void theAgentIsJudgedAgainstTheMeasuredFence() {
        assertThat(report(RECOVERED.with(Figure.FENCE_TIME, 9)).text())
                .startsWith("| seconds")
                .contains("| no end within 180 s |", "9.5 (9.5)", "≤ fence + 1: met", "Musts: 1 met, 0 missed");
        assertThat(report(RECOVERED.with(Figure.FENCE_TIME, 8)).missesAMust()).isTrue();
    }

    @Test
    void withoutAFaultTheBoundCountsFromTheEvent() {
        assertThat(report(RECOVERED).text()).contains("≤ 1: **missed**");
    }

    @Test
    void aFenceOrAnEndThatNeverCameMissesTheBound() {
        assertThat(report(RECOVERED.with(Figure.FENCE_TIME, new Value(180, true)))
                        .missesAMust())
                .isTrue();
        assertThat(report(ENDLESS.with(Figure.FENCE_TIME, 180)).missesAMust()).isTrue();
    }

    @Test
    void theJsonHasTheAgentAndTheDataOfTheChart(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("outage.json");

        JsonResult.write(Map.of(), Map.of("outage", rounds(RECOVERED)), file);

        assertThat(Files.readString(file))
                .contains("\"agent\"", "\"SLOWEST_RECOVERY_AT_LEAST\" : 180.0", "[ 0, 0, 0, 100, 0 ]");
    }

    @Test
    void theChartSaysHowEachSideEnded() throws XPathExpressionException {
        assertThat(inChart(rounds(RECOVERED), "/*"))
                .containsSubsequence(
                        "Failed sends after <a> & b hang",
                        "stock NameServers",
                        "no end within 180 s",
                        "raftns with the agent",
                        "last failed send after 9.5 s");
        assertThat(inChart(rounds(RECOVERED.with(Figure.FAILED_SENDS, 0)), "/*"))
                .contains("no failed send");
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
        assertThat(inChart(new Rounds(List.of(), List.of(ENDLESS), List.of(RECOVERED)), "count(//*[@d])"))
                .isEqualTo("2");
    }

    @Test
    void thePageHasTheFiguresWithoutTheirBounds() {
        assertThat(report(RECOVERED).forPage(List.of()).text())
                .contains("9.5 (9.5)")
                .doesNotContainIgnoringCase("must", "missed");
    }
}
