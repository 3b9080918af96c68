package io.github.raftns.namesrv.simulation;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Runs a range of seeds, one on each core at a time. */
final class SeedRunner {
    /** Of faults, in a run. */
    static final int SECONDS = 60;

    /** Whose brokers speak through the native client, with one node at a time. */
    static final NodeOverrides NATIVE_BROKERS = new NodeOverrides() {
        @Override
        public boolean nativeBrokers() {
            return true;
        }
    };

    /** Whose brokers have slaves and stock's timing, and change their masters and topics. */
    static final NodeOverrides BROKER_GROUPS = new NodeOverrides() {
        @Override
        public boolean brokerGroups() {
            return true;
        }
    };

    private SeedRunner() {}

    /** One node now and then, which nobody takes over from; five often enough. */
    static int size(long seed) {
        if (seed % 8 == 7) {
            return 1;
        }
        return seed % 4 == 3 ? 5 : 3;
    }

    /**
     * Runs them all.
     *
     * @param nodes of each cluster; empty: as {@link #size} says
     * @throws AssertionError naming every seed that failed, with the story of the first
     */
    static Coverage range(long from, long to, OptionalInt nodes, boolean trace) {
        return range(from, to, nodes, NodeOverrides.NONE, trace);
    }

    /** The same with other overrides, which all runs share. */
    static Coverage range(long from, long to, OptionalInt nodes, NodeOverrides overrides, boolean trace) {
        Coverage coverage = new Coverage();
        List<String> failures = LoggedErrors.heardDuring(() -> LongStream.rangeClosed(from, to)
                .parallel()
                .mapToObj(seed -> failure(seed, nodes.orElse(size(seed)), overrides, coverage, trace))
                .filter(failure -> !failure.isEmpty())
                .toList());
        if (!failures.isEmpty()) {
            String others = failures.stream()
                    .skip(1)
                    .map(failure -> failure.lines().findFirst().orElse(""))
                    .collect(Collectors.joining("\n"));
            throw new AssertionError(failures.get(0) + "\n" + others + "\n" + coverage.report());
        }
        return coverage;
    }

    private static String failure(long seed, int size, NodeOverrides overrides, Coverage all, boolean trace) {
        Coverage coverage = new Coverage();
        try {
            Simulation.run(seed, size, SECONDS, overrides, coverage, trace);
            all.add(coverage);
            return "";
        } catch (AssertionError broken) {
            return broken.getMessage();
        }
    }
}
