package io.github.raftns.bench;

import io.github.raftns.bench.scenario.Pace;
import io.github.raftns.bench.scenario.Scenario;
import io.github.raftns.bench.scenario.Scenarios;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Describes one comparison run: its scenarios, heap and node settings.
 *
 * @param heap of every server, as the JVM's flags want it
 * @param settings of our nodes, where the shipped ones do not do
 * @param charted whether latency against load is measured as well
 * @param together whether both servers are up and measured in turn; else one has the machine, and then the other
 */
record Plan(
        List<Scenario> scenarios,
        Pace pace,
        String heap,
        Map<String, String> settings,
        boolean charted,
        boolean together) {
    /** Three million topics weigh more than the shipped share of 4 GiB. */
    static final String LARGE_TABLE_BYTES = "512m";

    /** @param name as {@code bin/bench} knows it */
    static Plan of(String name, boolean quick) {
        return switch (name) {
            case "versus" -> new Plan(Scenarios.all(), quick ? Pace.QUICK : Pace.FULL, "1g", Map.of(), true, true);
            case "flood" -> quick
                    ? new Plan(Scenarios.smallFlood(), Pace.ONCE, "2g", Map.of(), false, false)
                    : new Plan(Scenarios.flood(), Pace.FULL, "2g", Map.of(), false, false);
            case "great-flood" -> new Plan(
                    Scenarios.greatFlood(),
                    Pace.ONCE,
                    "4g",
                    Map.of("raft.tableBytesMax", LARGE_TABLE_BYTES),
                    false,
                    false);
            default -> throw new IllegalArgumentException("there is no plan '" + name + "'");
        };
    }

    /** Those scenarios whose names the pattern is found in, and nothing else. */
    Plan only(Pattern pattern) {
        List<Scenario> chosen = scenarios.stream()
                .filter(scenario -> pattern.matcher(scenario.name()).find())
                .toList();
        return new Plan(chosen, pace, heap, settings, false, together);
    }
}
