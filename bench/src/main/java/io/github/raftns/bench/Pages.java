package io.github.raftns.bench;

import io.github.raftns.bench.outage.Outage;
import io.github.raftns.bench.report.HeadlineChart;
import io.github.raftns.bench.report.JsonResult;
import io.github.raftns.bench.report.OutageRow;
import io.github.raftns.bench.report.RatioChart;
import io.github.raftns.bench.report.Report;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Pace;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Makes the published tables and charts from the files in {@code bench/results}. So each part of the benchmarks can be
 * run by itself, and a test can tell that the pages show what was measured.
 */
final class Pages {
    /** The arguments of {@code bin/bench} whose results are published. */
    static final List<String> COMMANDS = List.of("all", "polls", "outage tables", "outage", "outage proxy");

    private final Path root;
    private final Catalog catalog = new Catalog(Pace.FULL);
    private final Map<String, Report> reports = new LinkedHashMap<>();
    private final Map<String, Rounds> results = new HashMap<>();

    Pages(Path root) throws IOException {
        this.root = root;
        for (String command : COMMANDS) {
            JsonResult result = JsonResult.read(root.resolve("bench/results").resolve(fileOf(command)));
            reports.put(command, catalog.report(result));
            results.putAll(result.benchmarks());
        }
    }

    static String fileOf(String command) {
        return command.replace(' ', '-') + "-5.5.0.json";
    }

    void write() throws IOException {
        for (Map.Entry<Path, String> file : texts().entrySet()) {
            Files.writeString(file.getKey(), file.getValue());
        }
    }

    /** Returns what each file should hold. */
    Map<Path, String> texts() throws IOException {
        Path full = root.resolve("bench/README.md");
        Path headlines = root.resolve("docs/performance.md");
        Map<String, String> fullTables = new HashMap<>();
        reports.forEach((command, report) ->
                fullTables.put(command, report.withoutBounds().text()));
        Map<String, String> headlineTables = Map.of(
                "all", Report.tables(PageRows.of(results), List.of()),
                "polls", Report.tables(reports.get("polls").rows(), List.of()),
                "outage tables", outages("outage tables", any -> true),
                "outage", outages("outage", OutageRows::isHeadline));
        return Map.of(
                full,
                filled(full, fullTables),
                headlines,
                filled(headlines, headlineTables),
                root.resolve("docs/images/beside-stock.svg"),
                RatioChart.svg(PageRows.bars(results)),
                root.resolve("docs/images/outage.svg"),
                HeadlineChart.svg(panels()));
    }

    private String outages(String command, Predicate<OutageRow> shown) {
        return Report.tables(
                List.of(),
                reports.get(command).withoutBounds().outages().stream()
                        .filter(shown)
                        .toList());
    }

    private List<HeadlineChart.Panel> panels() {
        return List.of(
                panel(
                        "All NameServers restart",
                        "failed sends and repeated messages",
                        Catalog.PICTURED_RESTART,
                        Figure.FAILED_SENDS,
                        Figure.REPEATED),
                panel(
                        "The network splits",
                        "messages repeated or late",
                        Catalog.PICTURED_SPLIT,
                        Figure.REPEATED,
                        Figure.UNCONSUMED),
                panel(
                        "A broker hangs",
                        "sends that failed or took over 1 s",
                        Catalog.PICTURED_HANG,
                        Figure.FAILED_SENDS,
                        Figure.SLOW_SENDS));
    }

    /** The panel of a benchmark that has failed has no bars. */
    private HeadlineChart.Panel panel(String title, String unit, Scenario scenario, Figure... added) {
        Rounds rounds = results.getOrDefault(scenario.name(), Rounds.ofOutage(List.of()));
        return HeadlineChart.Panel.of(title, unit, rounds, Outage.NEW_CLIENT, added);
    }

    /** Replaces the text between the two markers of each command. */
    static String filled(Path page, Map<String, String> tables) throws IOException {
        String text = Files.readString(page);
        for (Map.Entry<String, String> table : tables.entrySet()) {
            String first = "<!-- bin/bench " + table.getKey() + ": begin -->\n";
            String last = "<!-- bin/bench " + table.getKey() + ": end -->\n";
            int begin = text.indexOf(first);
            int end = text.indexOf(last);
            if (begin < 0 || end < begin) {
                throw new IllegalStateException(
                        page + " has no place for the table; add the lines " + first.strip() + " and " + last.strip());
            }
            text = text.substring(0, begin + first.length()) + table.getValue() + text.substring(end);
        }
        return text;
    }
}
