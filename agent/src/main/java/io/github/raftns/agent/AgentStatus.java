package io.github.raftns.agent;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Holds the {@link Metric}s of the process. Thread-safe. */
final class AgentStatus {
    private final Map<Metric, Long> counters = new ConcurrentHashMap<>();
    private final Map<InstanceTracker, Map<Metric, Long>> gauges = new HashMap<>(); // guarded by this

    void count(Metric counter) {
        counters.merge(counter, 1L, Long::sum);
    }

    /** Sets the share of one copy of the client. One without instances is forgotten, as it refers to its class loader. */
    synchronized void setGauges(InstanceTracker tracker, Map<Metric, Long> values) {
        if (values.get(Metric.INSTANCES) == 0) {
            gauges.remove(tracker);
        } else {
            gauges.put(tracker, values);
        }
    }

    synchronized long get(Metric metric) {
        return counters.getOrDefault(metric, 0L)
                + gauges.values().stream()
                        .mapToLong(values -> values.getOrDefault(metric, 0L))
                        .sum();
    }
}
