package io.github.raftns.bench;

import io.github.raftns.bench.outage.Outage;
import io.github.raftns.bench.report.JsonResult;
import io.github.raftns.bench.scenario.Benchmark;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Setup;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Runs benchmarks one after another and holds their results. One that fails does not keep the others from running.
 * The outages with an early fence have few processes, and so run, and fail, as a pair.
 *
 * @param results by the name of the benchmark, in their order
 * @param failures the name and the reason of each benchmark that could not be completed
 */
record Run(Map<String, Rounds> results, List<String> failures, Duration took) {
    private interface Measurement {
        Map<String, Rounds> run(Setup setup) throws InterruptedException;
    }

    private record Step(String name, Measurement measurement) {}

    @SuppressWarnings("checkstyle:IllegalCatch") // a failure is reported, and the rest of a long run is kept
    static Run of(List<Benchmark> scenarios, Setup setup) throws InterruptedException {
        Map<String, Rounds> results = new LinkedHashMap<>();
        List<String> failures = new ArrayList<>();
        long begun = System.nanoTime();
        List<Step> steps = steps(scenarios);
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            setup.progress()
                    .println("[" + (i + 1) + "/" + steps.size() + ", " + minutes(since(begun)) + "] " + step.name());
            try {
                results.putAll(step.measurement().run(setup));
            } catch (InterruptedException stopped) {
                throw stopped;
            } catch (Exception | AssertionError failure) { // Awaitility throws checked exceptions undeclared
                failure.printStackTrace(setup.progress());
                failures.add(step.name() + ": "
                        + failure.toString().lines().findFirst().orElseThrow());
            }
        }
        return new Run(results, failures, since(begun));
    }

    /** Returns the results of the benchmarks with these names. */
    Run only(Predicate<String> names) {
        Map<String, Rounds> chosen = new LinkedHashMap<>(results);
        chosen.keySet().removeIf(names.negate());
        return new Run(
                chosen,
                failures.stream()
                        .filter(failure -> names.test(failure.split("[ :]", 2)[0]))
                        .toList(),
                took);
    }

    JsonResult with(SortedMap<String, String> settings) {
        return new JsonResult(settings, results, failures);
    }

    private static List<Step> steps(List<Benchmark> scenarios) {
        List<Step> steps = new ArrayList<>();
        Deque<Benchmark> left = new ArrayDeque<>(scenarios);
        while (!left.isEmpty()) {
            Benchmark next = left.remove();
            if (next instanceof Outage first
                    && first.earlyFence()
                    && left.peek() instanceof Outage second
                    && second.earlyFence()) {
                left.remove();
                steps.add(new Step(
                        first.name() + " and " + second.name(),
                        setup -> Outage.runTogether(List.of(first, second), setup)));
            } else {
                steps.add(new Step(next.name(), next::measure));
            }
        }
        return steps;
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    static String minutes(Duration time) {
        return time.toMinutes() + " min " + time.toSecondsPart() + " s";
    }
}
