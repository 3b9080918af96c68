package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.bench.scenario.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads what {@link JsonResult} has written. */
record JsonResultReader(JsonParser json) {
    /** Reads the value at which the parser stands. */
    private interface Reading<T> {
        T read();
    }

    JsonResult result() {
        SortedMap<String, String> settings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<String, Rounds> benchmarks = Map.of();
        List<String> failures = List.of();
        json.nextToken();
        while (nextField()) {
            switch (json.currentName()) {
                case "settings" -> settings.putAll(object(json::getString));
                case "benchmarks" -> benchmarks = object(this::rounds);
                case "failures" -> failures = list(json::getString);
                default -> json.skipChildren();
            }
        }
        return new JsonResult(settings, benchmarks, failures);
    }

    private Rounds rounds() {
        Map<String, List<Figures>> sides = object(() -> list(this::figures));
        if (sides.containsKey("raftns")) {
            return new Rounds(sides.get("stock"), sides.get("raftns"));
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
                runs.get(run).put(new ApplicationKind(side, parts[1]), rounds.get(run));
            }
        });
        return Rounds.ofOutage(runs);
    }

    private Figures figures() {
        Figures figures = Figures.NONE;
        while (nextField()) {
            String name = json.currentName();
            figures = name.equals("timeline")
                    ? figures.with(timeline())
                    : figures.with(
                            Figure.valueOf(name.replace(JsonResult.CUT_SHORT, "")),
                            new Value(json.getValueAsDouble(), name.endsWith(JsonResult.CUT_SHORT)));
        }
        return figures;
    }

    private Timeline timeline() {
        Timeline timeline = Timeline.NONE;
        while (nextField()) {
            if (json.currentName().equals("failedPercent")) {
                timeline = new Timeline(list(json::getIntValue));
            }
        }
        return timeline;
    }

    private <T> Map<String, T> object(Reading<T> value) {
        Map<String, T> fields = new LinkedHashMap<>();
        while (nextField()) {
            fields.put(json.currentName(), value.read());
        }
        return fields;
    }

    private <T> List<T> list(Reading<T> element) {
        List<T> elements = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            elements.add(element.read());
        }
        return elements;
    }

    /** Moves to the value of the object's next field, if it has one. */
    private boolean nextField() {
        return json.nextToken() == JsonToken.PROPERTY_NAME && json.nextToken() != null;
    }
}
