/**
 * Collects a node's metrics, and defines the types with which other packages report their progress.
 *
 * <p>Components count events in {@code NodeMetrics} and durations in a {@code LatencyHistogram}, and
 * {@code MetricsRegistry} renders the result for {@code /metrics}. The constants of the enums here are exported in lower
 * case as label values, so renaming one changes a released metric; see docs/reference/metrics.md. A thread marks its
 * work in a {@code WatchedSection}, which a {@code StallDetector} polls.
 *
 * <p>Any thread may count. A {@code StallDetector} belongs to the one thread that polls it. The package depends on no
 * other package of the server.
 */
package io.github.raftns.namesrv.metrics;
