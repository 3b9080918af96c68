/**
 * Holds the benchmarks and the side-by-side runs against the stock NameServer; {@code bin/bench} starts {@code BenchMain},
 * and {@code Catalog} lists the benchmarks with their bounds.
 * The {@code lab} packages start real nodes, stock RocketMQ processes and network namespaces,
 * and inject faults into them, for both the benchmarks and the end-to-end tests.
 *
 * <p>Each run is driven by the main thread and owns the processes that it starts.
 */
package io.github.raftns.bench;
