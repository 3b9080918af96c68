package io.github.raftns.bench.scenario;

import com.sun.management.OperatingSystemMXBean;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.cluster.Spent;
import io.github.raftns.bench.load.LoadResult;
import java.lang.management.ManagementFactory;
import java.util.EnumMap;
import java.util.Map;

/**
 * What a run of requests has cost.
 *
 * @param spent by the server
 * @param generatorNanos CPU time of this process
 */
record Costs(LoadResult run, Spent spent, long generatorNanos) {

    private static final double NANOS_PER_MICRO = 1e3;

    /** Returns when all its requests are answered. */
    @FunctionalInterface
    interface Requests {
        LoadResult send() throws InterruptedException;
    }

    static Costs of(Server server, Requests requests) throws InterruptedException {
        OperatingSystemMXBean own = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        Spent before = server.spent();
        long ownBefore = own.getProcessCpuTime();
        LoadResult run = requests.send();
        long generator = own.getProcessCpuTime() - ownBefore;
        return new Costs(run, server.spent().since(before), generator);
    }

    /** Per request, together with the waits of that run. */
    Figures withLatencyOf(LoadResult timed) {
        Map<Figure, Double> values = new EnumMap<>(Figure.class);
        double operations = run.answers();
        values.put(Figure.RATE, run.perSecond());
        values.put(Figure.CPU, spent.cpuNanos() / NANOS_PER_MICRO / operations);
        values.put(Figure.ALLOCATED, spent.allocatedBytes() / operations);
        values.put(Figure.LOG_ENTRIES, spent.log().entries() / operations);
        values.put(Figure.LOG_BYTES, spent.log().bytes() / operations);
        values.put(Figure.GENERATOR_CPU, generatorNanos / NANOS_PER_MICRO / operations);
        values.put(Figure.P50, (double) timed.micros().getValueAtPercentile(50));
        values.put(Figure.P99, (double) timed.micros().getValueAtPercentile(99));
        values.put(Figure.P999, (double) timed.micros().getValueAtPercentile(99.9));
        if (timed.late().getTotalCount() > 0) { // where one request follows the answer to another, none is ever due
            values.put(Figure.LATE, (double) timed.late().getValueAtPercentile(99));
        }
        return new Figures(values);
    }
}
