package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.metrics.Transition;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Reports the state transitions that a node's process has counted since the last call. */
final class TransitionCounters {
    private final Map<Transition, Counter> counters = new EnumMap<>(Transition.class);
    private final Map<Transition, Long> before = new EnumMap<>(Transition.class);

    /** @param registry with the node's meters */
    TransitionCounters(MeterRegistry registry) {
        for (Transition transition : Transition.values()) {
            counters.put(
                    transition,
                    registry.get("raftns.transitions")
                            .tag("transition", transition.name().toLowerCase(Locale.ROOT))
                            .counter());
            before.put(transition, 0L);
        }
    }

    long sinceLast(Transition transition) {
        long count = Math.round(counters.get(transition).count());
        return count - before.put(transition, count);
    }
}
