package io.github.raftns.bench.scenario;

import java.util.Locale;
import java.util.Map;

/** Measures a benchmark that has one result. */
public interface Scenario extends Benchmark {
    Rounds run(Setup setup) throws InterruptedException;

    @Override
    default Map<String, Rounds> measure(Setup setup) throws InterruptedException {
        return Map.of(name(), run(setup));
    }

    /** Returns a name such as {@code outage-broker-hangs}. */
    static String nameOf(String prefix, Enum<?> event) {
        return prefix + "-" + event.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
