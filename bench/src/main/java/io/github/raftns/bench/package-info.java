/**
 * Holds the benchmarks and the side-by-side runs against the stock NameServer; {@code bin/bench} starts {@code BenchMain},
 * and {@code Catalog} lists the benchmarks with their bounds.
 * The module {@code lab} starts the processes and injects the faults.
 *
 * <p>Each run is driven by the main thread and owns the processes that it starts.
 */
package io.github.raftns.bench;
