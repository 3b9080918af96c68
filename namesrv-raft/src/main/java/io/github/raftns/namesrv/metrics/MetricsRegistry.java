package io.github.raftns.namesrv.metrics;

import io.github.raftns.rpc.model.Printable;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Holds the Prometheus registry behind {@code /metrics}, including the standard JVM metrics. It also exports values that
 * are kept elsewhere. Those are read at each scrape, so reading them must be cheap and must not block. Thread-safe.
 */
public final class MetricsRegistry implements AutoCloseable {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final List<Runnable> beforeFirstScrape = new ArrayList<>(List.of(this::bindJvmMetrics)); // guarded by this
    private JvmGcMetrics collections; // guarded by this; null before the first scrape

    /** Defers the registration of metrics that only a scrape reads, so that it does not delay the node's start. */
    public synchronized void beforeFirstScrape(Runnable registration) {
        beforeFirstScrape.add(registration);
    }

    private synchronized void bindJvmMetrics() {
        new ClassLoaderMetrics().bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        collections = new JvmGcMetrics();
        collections.bindTo(registry);
    }

    public MeterRegistry registry() {
        return registry;
    }

    /** Exports a gauge that is always 1 and carries a fact in its label. Its name gets the suffix {@code _info}. */
    public void info(String name, String help, String... labelsAndValues) {
        Gauge.builder(name + ".info", () -> 1)
                .description(help)
                .tags(labelsAndValues)
                .strongReference(true)
                .register(registry);
    }

    /** Exports a gauge whose time series come and go: one for each of the present sources. */
    public <T> void gauges(
            String name,
            String help,
            Supplier<List<T>> sources,
            Function<T, Map<String, String>> labels,
            ToDoubleFunction<T> value) {
        export(() -> new GaugeSnapshot(
                metadata(name, help),
                sources.get().stream()
                        .map(source -> GaugeDataPointSnapshot.builder()
                                .labels(labels(labels.apply(source)))
                                .value(value.applyAsDouble(source))
                                .build())
                        .toList()));
    }

    /** Exports a gauge with one time series for each key. A key's name in lower case is the value of the label. */
    public <E extends Enum<E>> void gauges(
            String name, String help, String label, E[] keys, ToDoubleFunction<E> value) {
        gauges(name, help, () -> List.of(keys), key -> Map.of(label, NodeMetrics.labelValue(key)), value);
    }

    /** Exports a counter. Its name gets the suffix {@code _total}. */
    public void counter(String name, String help, DoubleSupplier value) {
        export(() -> new CounterSnapshot(
                metadata(name, help),
                List.of(CounterDataPointSnapshot.builder()
                        .value(value.getAsDouble())
                        .build())));
    }

    /** Exports a counter with one time series for each key. Its name gets the suffix {@code _total}. */
    public <E extends Enum<E>> void counters(
            String name, String help, String label, E[] keys, ToDoubleFunction<E> value) {
        export(() -> new CounterSnapshot(
                metadata(name, help),
                series(
                        label,
                        keys,
                        (key, labels) -> CounterDataPointSnapshot.builder()
                                .labels(labels)
                                .value(value.applyAsDouble(key))
                                .build())));
    }

    public void histogram(String name, String help, LatencyHistogram histogram) {
        export(() -> new HistogramSnapshot(metadata(name, help), List.of(histogram.snapshot(Labels.EMPTY))));
    }

    /** Exports one histogram for each key. */
    public <E extends Enum<E>> void histograms(
            String name, String help, String label, E[] keys, Function<E, LatencyHistogram> histogram) {
        export(() -> new HistogramSnapshot(
                metadata(name, help),
                series(label, keys, (key, labels) -> histogram.apply(key).snapshot(labels))));
    }

    /** Exports one summary for each key, with a count and two quantiles but no sum. */
    public <E extends Enum<E>> void summaries(
            String name, String help, String label, E[] keys, Function<E, Distribution> distribution) {
        export(() -> new SummarySnapshot(
                metadata(name, help), series(label, keys, (key, labels) -> summary(distribution.apply(key), labels))));
    }

    private static SummaryDataPointSnapshot summary(Distribution distribution, Labels labels) {
        return SummaryDataPointSnapshot.builder()
                .labels(labels)
                .count(distribution.count())
                .quantiles(Quantiles.builder()
                        .quantile(0.5, distribution.median())
                        .quantile(0.99, distribution.p99())
                        .build())
                .build();
    }

    private static <E extends Enum<E>, T> List<T> series(String label, E[] keys, BiFunction<E, Labels, T> point) {
        return Stream.of(keys)
                .map(key -> point.apply(key, Labels.of(label, NodeMetrics.labelValue(key))))
                .toList();
    }

    private static Labels labels(Map<String, String> values) {
        Labels.Builder labels = Labels.builder();
        values.forEach((name, value) -> labels.label(name, printable(value)));
        return labels.build();
    }

    /**
     * Escapes control characters. Text that looks like an escape is escaped too, because two time series with equal
     * labels would fail the whole scrape.
     */
    private static String printable(String value) {
        return Printable.of(value.replace("\\u", Printable.escape('\\') + "u"));
    }

    /** Takes the name in Micrometer's form, with dots, like all other names in the code. */
    private static MetricMetadata metadata(String name, String help) {
        return new MetricMetadata(name.replace('.', '_'), help);
    }

    private void export(Collector collector) {
        registry.getPrometheusRegistry().register(collector);
    }

    /** In the text format of Prometheus. */
    public String text() {
        synchronized (this) {
            while (!beforeFirstScrape.isEmpty()) {
                beforeFirstScrape.remove(0).run();
            }
        }
        return registry.scrape();
    }

    @Override
    public synchronized void close() {
        beforeFirstScrape.clear();
        if (collections != null) {
            collections.close();
        }
        registry.close();
    }

    /**
     * Summarises values that another library has measured.
     *
     * @param count the number of all values so far
     * @param median the median of the recent values only; {@code p99} covers the same values
     */
    public record Distribution(long count, double median, double p99) {
        public static final Distribution EMPTY = new Distribution(0, Double.NaN, Double.NaN);
    }
}
