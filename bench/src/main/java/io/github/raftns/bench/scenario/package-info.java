/**
 * Defines what the benchmarks measure. A {@code Scenario} runs alike on every server and yields {@code Figures}, which
 * are checked against its {@code Bound}s; {@code Scenarios} lists those of the comparison with stock. {@code Failover},
 * {@code Calm}, {@code Growth} and {@code Upkeep} measure raftns alone.
 *
 * <p>Scenarios run on the main thread and keep nothing beyond a run.
 */
package io.github.raftns.bench.scenario;
