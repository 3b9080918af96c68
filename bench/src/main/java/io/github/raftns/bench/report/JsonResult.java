package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.bench.scenario.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultPrettyPrinter;

/**
 * Holds every round of every benchmark of a run, including the figures that the tables leave out.
 *
 * @param benchmarks by name
 */
public record JsonResult(SortedMap<String, String> settings, Map<String, Rounds> benchmarks, List<String> failures) {
    static final String CUT_SHORT = "_AT_LEAST";

    /** Stands between the name of a setting and that of the one benchmark to which it applies. */
    static final String OF = " of ";

    private static final ObjectWriteContext INDENTED = new ObjectWriteContext.Base() {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter();
        }
    };

    public static JsonResult read(Path file) {
        try (JsonParser json = new JsonFactory().createParser(ObjectReadContext.empty(), file)) {
            return new JsonResultReader(json).result();
        }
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
        Files.createDirectories(file.getParent());
        try (JsonGenerator json = new JsonFactory().createGenerator(INDENTED, file, JsonEncoding.UTF8)) {
            json.writeStartObject();
            json.writeObjectPropertyStart("settings");
            for (Map.Entry<String, String> setting : settings.entrySet()) {
                json.writeStringProperty(setting.getKey(), setting.getValue());
            }
            json.writeEndObject();
            json.writeName("failures");
            json.writeArray(failures.toArray(String[]::new), 0, failures.size());
            json.writeObjectPropertyStart("benchmarks");
            for (Map.Entry<String, Rounds> result : benchmarks.entrySet()) {
                json.writeObjectPropertyStart(result.getKey());
                Rounds rounds = result.getValue();
                if (rounds.runs().isEmpty()) {
                    writeRounds(json, "stock", rounds.stock());
                    writeRounds(json, "raftns", rounds.ours());
                }
                for (Map.Entry<ApplicationKind, List<Figures>> kind :
                        rounds.runsByKind().entrySet()) {
                    writeRounds(
                            json,
                            kind.getKey().side().title() + ", " + kind.getKey().client(),
                            kind.getValue());
                }
                json.writeEndObject();
            }
            json.writeEndObject();
            json.writeEndObject();
        }
    }

    private static void writeTimeline(JsonGenerator json, Timeline timeline) {
        json.writeObjectPropertyStart("timeline");
        json.writeNumberProperty("firstSecond", Timeline.secondOf(0));
        json.writeNumberProperty("stepSeconds", Timeline.STEP.toSeconds());
        json.writeArrayPropertyStart("failedPercent");
        for (int percent : timeline.failedPercent()) {
            json.writeNumber(percent);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void writeRounds(JsonGenerator json, String side, List<Figures> rounds) {
        json.writeArrayPropertyStart(side);
        for (Figures round : rounds) {
            json.writeStartObject();
            for (Map.Entry<Figure, Value> each : round.values().entrySet()) {
                String name = each.getKey().name() + (each.getValue().cutShort() ? CUT_SHORT : "");
                json.writeNumberProperty(name, each.getValue().amount());
            }
            if (!round.timeline().equals(Timeline.NONE)) {
                writeTimeline(json, round.timeline());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
