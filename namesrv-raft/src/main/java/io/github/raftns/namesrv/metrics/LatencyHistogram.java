package io.github.raftns.namesrv.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Arrays;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Counts durations in fixed buckets from 10 µs to 10 s. Unlike Micrometer's timers, it can count one sample for several
 * events, reads no clock, and lets threads record without writing to the same memory. Thread-safe.
 */
public final class LatencyHistogram {
    private static final double NANOS_PER_SECOND = 1e9;

    /** The inclusive upper bounds, in seconds. They are label values, so a change breaks the users' queries. */
    private static final double[] BOUNDS = {
        0.00001,
        0.000025,
        0.00005,
        0.0001,
        0.00025,
        0.0005,
        0.001,
        0.0025,
        0.005,
        0.01,
        0.025,
        0.05,
        0.1,
        0.25,
        0.5,
        1,
        2.5,
        5,
        10,
        Double.POSITIVE_INFINITY
    };

    private final LongAdder[] counts =
            Stream.generate(LongAdder::new).limit(BOUNDS.length).toArray(LongAdder[]::new);
    private final DoubleAdder sumSeconds = new DoubleAdder();

    public void record(long nanos) {
        record(nanos, 1);
    }

    /** Records a sample that stands for this many events. */
    public void record(long nanos, int events) {
        double seconds = nanos / NANOS_PER_SECOND;
        int bucket = 0;
        while (seconds > BOUNDS[bucket]) {
            bucket++;
        }
        counts[bucket].add(events);
        sumSeconds.add(seconds * events);
    }

    public long count() {
        return Arrays.stream(counts).mapToLong(LongAdder::sum).sum();
    }

    public double sumSeconds() {
        return sumSeconds.sum();
    }

    HistogramDataPointSnapshot snapshot(Labels labels) {
        long[] buckets = Arrays.stream(counts).mapToLong(LongAdder::sum).toArray();
        return HistogramDataPointSnapshot.builder()
                .labels(labels)
                .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS, buckets))
                .sum(sumSeconds())
                .build();
    }
}
