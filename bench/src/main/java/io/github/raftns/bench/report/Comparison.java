package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Curve;
import java.util.List;
import java.util.SortedMap;

/**
 * All that one run found.
 *
 * @param settings what somebody must know to repeat it: machine, commit, versions, flags; by name
 * @param stock name of the one server
 * @param ours name of the other
 * @param curves latency against load, one for each server
 */
public record Comparison(
        SortedMap<String, String> settings, String stock, String ours, List<Row> rows, List<Curve> curves) {
    public Comparison {
        rows = List.copyOf(rows);
        curves = List.copyOf(curves);
    }

    /** The bounds that do not hold, in words. */
    public List<String> missed() {
        return rows.stream().flatMap(row -> row.missed().stream()).toList();
    }
}
