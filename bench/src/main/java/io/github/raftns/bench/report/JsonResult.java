package io.github.raftns.bench.report;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.bench.scenario.Value;
import io.github.raftns.rpc.codec.JsonRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Holds every round of every benchmark of a run, including the figures that the tables leave out.
 *
 * @param benchmarks by name
 */
public record JsonResult(SortedMap<String, String> settings, Map<String, Rounds> benchmarks, List<String> failures) {
    /** Stands between the name of a setting and that of the one benchmark to which it applies. */
    static final String OF = " of ";

    /** Holds the content of a file. Each benchmark has the rounds of each side, or of each kind of application. */
    record Stored(
            Map<String, String> settings,
            List<String> failures,
            Map<String, Map<String, List<StoredRound>>> benchmarks) {}

    /** Holds one round, with a field for each figure. */
    record StoredRound(
            @JsonAnyGetter @JsonAnySetter Map<String, Double> figures,
            @JsonInclude(Include.NON_NULL) StoredTimeline timeline) {
        private static final String CUT_SHORT = "_AT_LEAST";

        static StoredRound of(Figures round) {
            Map<String, Double> figures = new LinkedHashMap<>();
            round.values()
                    .forEach((figure, value) ->
                            figures.put(figure.name() + (value.cutShort() ? CUT_SHORT : ""), value.amount()));
            List<Integer> failed = round.timeline().failedPercent();
            return new StoredRound(
                    figures,
                    failed.isEmpty()
                            ? null
                            : new StoredTimeline(Timeline.secondOf(0), Timeline.STEP.toSeconds(), failed));
        }

        Figures toFigures() {
            Map<Figure, Value> values = new TreeMap<>();
            figures.forEach((name, amount) -> values.put(
                    Figure.valueOf(name.replace(CUT_SHORT, "")), new Value(amount, name.endsWith(CUT_SHORT))));
            return new Figures(values, timeline == null ? Timeline.NONE : new Timeline(timeline.failedPercent()));
        }
    }

    record StoredTimeline(long firstSecond, long stepSeconds, List<Integer> failedPercent) {}

    public static JsonResult read(Path file) {
        Stored stored = JsonRecords.MAPPER.readValue(file, Stored.class);
        SortedMap<String, String> settings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        settings.putAll(stored.settings());
        Map<String, Rounds> benchmarks = new LinkedHashMap<>();
        stored.benchmarks().forEach((name, sides) -> benchmarks.put(name, rounds(sides)));
        return new JsonResult(settings, benchmarks, stored.failures());
    }

    private static Rounds rounds(Map<String, List<StoredRound>> sides) {
        if (sides.containsKey("raftns")) {
            return new Rounds(figures(sides.get("stock")), figures(sides.get("raftns")));
        }
        List<Map<ApplicationKind, Figures>> runs = new ArrayList<>();
        sides.forEach((name, rounds) -> {
            String[] parts = name.split(", ", 2);
            Side side = Stream.of(Side.values())
                    .filter(each -> each.title().equals(parts[0]))
                    .findFirst()
                    .orElseThrow();
            for (int run = 0; run < rounds.size(); run++) {
                if (run == runs.size()) {
                    runs.add(new LinkedHashMap<>());
                }
                runs.get(run)
                        .put(
                                new ApplicationKind(side, parts[1]),
                                rounds.get(run).toFigures());
            }
        });
        return Rounds.ofOutage(runs);
    }

    private static List<Figures> figures(List<StoredRound> rounds) {
        return rounds.stream().map(StoredRound::toFigures).toList();
    }

    /**
     * Returns these results with the benchmarks that a later run has completed. Each setting in which that run differs
     * is added under a name such as {@code commit of idle}.
     */
    public JsonResult updatedBy(JsonResult later) {
        Map<String, Rounds> results = new LinkedHashMap<>(benchmarks);
        results.putAll(later.benchmarks);
        SortedMap<String, String> labels = new TreeMap<>(settings);
        List<String> stillFailed = new ArrayList<>(failures);
        for (String name : later.benchmarks.keySet()) {
            labels.keySet().removeIf(label -> label.endsWith(OF + name));
            later.settings.forEach((setting, value) -> {
                if (!value.equals(settings.get(setting))) {
                    labels.put(setting + OF + name, value);
                }
            });
            stillFailed.removeIf(failure -> failure.startsWith(name + ":"));
        }
        return new JsonResult(labels, results, stillFailed);
    }

    public void write(Path file) throws IOException {
        Map<String, Map<String, List<StoredRound>>> stored = new LinkedHashMap<>();
        benchmarks.forEach((name, rounds) -> stored.put(name, sides(rounds)));
        Files.createDirectories(file.getParent());
        Files.write(
                file,
                JsonRecords.MAPPER
                        .writerWithDefaultPrettyPrinter()
                        .writeValueAsBytes(new Stored(settings, failures, stored)));
    }

    private static Map<String, List<StoredRound>> sides(Rounds rounds) {
        Map<String, List<StoredRound>> sides = new LinkedHashMap<>();
        if (rounds.runs().isEmpty()) {
            sides.put("stock", stored(rounds.stock()));
            sides.put("raftns", stored(rounds.ours()));
        }
        rounds.runsByKind()
                .forEach((kind, runs) -> sides.put(kind.side().title() + ", " + kind.client(), stored(runs)));
        return sides;
    }

    private static List<StoredRound> stored(List<Figures> rounds) {
        return rounds.stream().map(StoredRound::of).toList();
    }
}
