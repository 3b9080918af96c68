package io.github.raftns.bench;

import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Scenario;
import io.github.raftns.bench.scenario.Setup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs benchmarks one after another and holds their results. One that fails does not keep the others from running.
 *
 * @param results by the name of the benchmark, in their order
 * @param failures the name and the reason of each benchmark that could not be completed
 */
record Run(Map<String, Rounds> results, List<String> failures, Duration took) {
    @SuppressWarnings("checkstyle:IllegalCatch") // a failure is reported, and the rest of a long run is kept
    static Run of(List<Scenario> scenarios, Setup setup) throws InterruptedException {
        Map<String, Rounds> results = new LinkedHashMap<>();
        List<String> failures = new ArrayList<>();
        long begun = System.nanoTime();
        for (int i = 0; i < scenarios.size(); i++) {
            Scenario scenario = scenarios.get(i);
            setup.progress()
                    .println("[" + (i + 1) + "/" + scenarios.size() + ", " + minutes(since(begun)) + "] "
                            + scenario.name());
            try {
                results.put(scenario.name(), scenario.run(setup));
            } catch (RuntimeException | AssertionError failure) {
                failure.printStackTrace(setup.progress());
                failures.add(scenario.name() + ": "
                        + failure.toString().lines().findFirst().orElseThrow());
            }
        }
        return new Run(results, failures, since(begun));
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    static String minutes(Duration time) {
        return time.toMinutes() + " min " + time.toSecondsPart() + " s";
    }
}
