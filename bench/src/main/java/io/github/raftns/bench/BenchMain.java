package io.github.raftns.bench;

import io.github.raftns.bench.cluster.Installation;
import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.report.JsonResult;
import io.github.raftns.bench.report.Report;
import io.github.raftns.bench.scenario.Benchmark;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** Runs the benchmarks that {@code bin/bench} was asked for, prints their table, and writes the performance page. */
public final class BenchMain {
    private static final int FAILED = 1;
    private static final int WRONG_USAGE = 2;

    private BenchMain() {}

    /** @param arguments see {@link Options#parse} */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream progress = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.exit(run(Options.parse(arguments), out, progress));
    }

    private static int run(Options options, PrintStream out, PrintStream progress)
            throws IOException, InterruptedException {
        Catalog catalog = new Catalog(options.pace());
        List<Benchmark> scenarios;
        try {
            scenarios = options.isChart()
                    ? Catalog.CHART
                    : matching(
                            catalog.selection(options.subcommand()).stream()
                                    .filter(options::canRun)
                                    .toList(),
                            options.pattern());
        } catch (IllegalArgumentException wrong) {
            progress.println("bench: " + wrong.getMessage());
            return WRONG_USAGE;
        }
        Installation installation = Installation.read(options.installation());
        SortedMap<String, String> settings = settings(options, installation);
        Launcher launcher = new Launcher(installation, options.stock(), options.nodes());
        Setup setup = new Setup(launcher, options.pace(), options.withStock(), progress);
        if (options.former().isPresent()) {
            Launcher former = new Launcher(Installation.read(options.former().get()), options.stock(), options.nodes());
            ReleaseCheck check = new ReleaseCheck(catalog, new Setup(former, options.pace(), false, progress), setup);
            for (Benchmark benchmark : scenarios) {
                check.run(benchmark);
            }
            out.print(check.text());
            return check.hasPassed() ? 0 : FAILED;
        }
        Run run = Run.of(scenarios, setup);
        settings.put("took", Run.minutes(run.took()));

        JsonResult result = run.with(settings);
        Report report = catalog.report(result);
        out.print(report.text());
        result.write(TestJvm.buildDirectory().resolve("last-run.json"));
        Map<Options, List<String>> parts = scenarios.stream()
                .collect(Collectors.groupingBy(
                        options::partOf, Collectors.mapping(Benchmark::name, Collectors.toList())));
        for (Map.Entry<Options, List<String>> part : parts.entrySet()) {
            Optional<String> file = part.getKey().resultFile();
            if (file.isPresent()) {
                save(
                        run.only(part.getValue()::contains).with(settings),
                        TestJvm.projectDirectory().resolve("bench/results").resolve(file.get()),
                        options.updates());
            }
        }
        if (parts.keySet().stream().anyMatch(Options::writesPage)) {
            new Pages(TestJvm.projectDirectory()).write();
        }
        writeCharts(catalog.charts(run.results()), progress);
        return !run.failures().isEmpty() || (options.check() && report.missesAMust()) ? FAILED : 0;
    }

    private static void save(JsonResult result, Path file, boolean updates) throws IOException {
        JsonResult saved = updates && Files.exists(file) ? JsonResult.read(file).updatedBy(result) : result;
        saved.write(file);
    }

    private static void writeCharts(Map<String, String> charts, PrintStream progress) throws IOException {
        for (Map.Entry<String, String> chart : charts.entrySet()) {
            Path directory = Files.createDirectories(TestJvm.buildDirectory().resolve("charts"));
            progress.println(
                    "wrote " + Files.writeString(directory.resolve(chart.getKey() + ".svg"), chart.getValue()));
        }
    }

    /** @throws IllegalArgumentException if the pattern is no regular expression, or is found in no name or title */
    static List<Benchmark> matching(List<Benchmark> scenarios, String pattern) {
        Predicate<String> wanted;
        try {
            wanted = Pattern.compile(pattern).asPredicate();
        } catch (PatternSyntaxException malformed) {
            throw new IllegalArgumentException(
                    "the pattern '" + pattern + "' is no regular expression (" + malformed.getDescription()
                            + "); give a part of a benchmark's name",
                    malformed);
        }
        List<Benchmark> chosen = scenarios.stream()
                .filter(scenario -> wanted.test(scenario.name()) || wanted.test(scenario.title()))
                .toList();
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException("no benchmark matches '" + pattern + "'; there are\n  "
                    + scenarios.stream().map(Benchmark::name).collect(Collectors.joining("\n  ")));
        }
        return chosen;
    }

    private static SortedMap<String, String> settings(Options options, Installation installation) throws IOException {
        SortedMap<String, String> settings = Machine.describe(options.commit());
        settings.put(
                "servers",
                options.nodes() + " raftns"
                        + (options.hasStock()
                                ? " against " + options.nodes() + " stock "
                                        + options.stock().number()
                                : "")
                        + ", as user "
                        + Files.getOwner(installation.directory()).getName());
        settings.put(
                "rounds",
                options.pace().rounds()
                        + (options.isOutage() ? " of the chart's events" : "")
                        + (options.quick() ? ", quick" : ""));
        if (options.isOutage()) {
            settings.put("brokers", "stock " + options.stock().number());
        }
        if (!options.nodeFlags().isEmpty()) {
            settings.put("added node flags", "`" + options.nodeFlags() + "`");
        }
        return settings;
    }
}
