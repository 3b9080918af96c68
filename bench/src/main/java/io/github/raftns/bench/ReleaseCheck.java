package io.github.raftns.bench;

import io.github.raftns.bench.report.Bound;
import io.github.raftns.bench.report.Report;
import io.github.raftns.bench.report.Row;
import io.github.raftns.bench.scenario.Benchmark;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.bench.scenario.Value;
import io.github.raftns.lab.process.FormerRelease;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs each benchmark on the former release and on this code, and finds the figures in which this code is clearly
 * slower. One run can be unlucky, so a benchmark with such a figure runs again in the other order, and the figure
 * counts only if it is clearly slower in both.
 */
final class ReleaseCheck {
    private static final double MARGIN = 1.15;

    private final Catalog catalog;
    private final Setup former;
    private final Setup ours;
    private final List<Row> rows = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();

    ReleaseCheck(Catalog catalog, Setup former, Setup ours) {
        this.catalog = catalog;
        this.former = former;
        this.ours = ours;
    }

    /** Returns whether every round is worse than all of the former release, and the median by over the margin. */
    static boolean isClearlySlower(List<Value> ofFormer, List<Value> ofOurs) {
        double worstOfFormer =
                ofFormer.stream().mapToDouble(Value::amount).max().orElse(Double.POSITIVE_INFINITY);
        return !ofOurs.isEmpty()
                && ofOurs.stream().allMatch(round -> round.amount() > worstOfFormer)
                && Value.median(ofOurs).amount()
                        > MARGIN * Value.median(ofFormer).amount();
    }

    void run(Benchmark benchmark) throws InterruptedException {
        Map<String, List<Value>> ofFormer = measure(benchmark, former);
        Map<String, List<Value>> ofOurs = measure(benchmark, ours);
        ofOurs.forEach((title, rounds) -> rows.add(new Row(
                title,
                Optional.ofNullable(ofFormer.get(title)).map(Value::median),
                Optional.of(Value.median(rounds)),
                Bound.NONE)));
        List<String> suspects = slower(ofFormer, ofOurs);
        if (!suspects.isEmpty()) {
            Map<String, List<Value>> oursAgain = measure(benchmark, ours);
            slower(measure(benchmark, former), oursAgain).stream()
                    .filter(suspects::contains)
                    .forEach(title -> faults.add("**Slower:** " + title));
        }
    }

    private static List<String> slower(Map<String, List<Value>> ofFormer, Map<String, List<Value>> ofOurs) {
        return ofOurs.keySet().stream()
                .filter(title -> isClearlySlower(ofFormer.getOrDefault(title, List.of()), ofOurs.get(title)))
                .toList();
    }

    /** Returns the rounds of each row, by its title. */
    private Map<String, List<Value>> measure(Benchmark benchmark, Setup side) throws InterruptedException {
        String name = side.equals(ours) ? "this code" : "the former release";
        side.progress().println(name + ":");
        Run run = Run.of(List.of(benchmark), side);
        run.failures().forEach(failure -> faults.add("**Failed** with " + name + ": " + failure));
        if (side.equals(ours)) {
            catalog.rows(run.results()).stream()
                    .filter(Row::missesMust)
                    .forEach(row -> faults.add("**Missed** " + row.must() + ": " + row.title()));
        }
        Map<String, List<Value>> values = new LinkedHashMap<>();
        run.results()
                .forEach((result, rounds) -> rounds.ours().stream()
                        .flatMap(round -> catalog.rows(Map.of(result, new Rounds(List.of(), List.of(round)))).stream())
                        .forEach(row -> row.ours()
                                .ifPresent(value -> values.computeIfAbsent(row.title(), _ -> new ArrayList<>())
                                        .add(value))));
        return values;
    }

    boolean hasPassed() {
        return faults.isEmpty();
    }

    String text() {
        return Report.table(rows, FormerRelease.latest().version(), "this code") + "\n"
                + (hasPassed()
                        ? "No figure is clearly slower.\n"
                        : faults.stream().distinct().collect(Collectors.joining("\n- ", "- ", "\n")));
    }
}
