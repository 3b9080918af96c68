package io.github.raftns.namesrv.simulation.lifecycle;

import io.github.raftns.namesrv.simulation.LoggedErrors;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs a range of seeds of the lifecycle simulation, one on each core at a time. */
public final class LifecycleSeeds {
    private LifecycleSeeds() {}

    /**
     * Runs them all, and returns a table of how often each fault and transition occurred.
     *
     * @throws AssertionError naming every seed that failed, with the story of the first
     */
    public static String report(long from, long to, boolean trace) {
        return run(from, to, trace).entrySet().stream()
                .map(count -> String.format(Locale.ROOT, "%-30s %9d", count.getKey(), count.getValue()))
                .collect(Collectors.joining("\n"));
    }

    static Map<Occurrence, Long> run(long from, long to, boolean trace) {
        List<LifecycleSimulation.Result> results = LoggedErrors.heardDuring(() -> LongStream.rangeClosed(from, to)
                .parallel()
                .mapToObj(seed -> LifecycleSimulation.run(seed, Optional.empty(), trace))
                .toList());
        List<LifecycleSimulation.Result> failed = results.stream()
                .filter(result -> result.violation().isPresent())
                .toList();
        if (!failed.isEmpty()) {
            throw new AssertionError(failed.stream()
                            .map(result -> "seed " + result.seed() + ": "
                                    + result.violation().orElseThrow() + "\n")
                            .collect(Collectors.joining())
                    + "Replay with: tools/sim --lifecycle --trace --seed "
                    + failed.get(0).seed() + "\n" + failed.get(0).story());
        }
        Map<Occurrence, Long> counts = new EnumMap<>(Occurrence.class);
        Stream.of(Occurrence.values()).forEach(occurrence -> counts.put(occurrence, 0L));
        results.forEach(
                result -> result.counts().forEach((occurrence, count) -> counts.merge(occurrence, count, Long::sum)));
        return counts;
    }
}
