/**
 * Defines what the benchmarks measure. A {@code Scenario} starts its own servers and yields {@code Rounds} of {@code
 * Figures}. {@code Flood}, {@code Lookups} and {@code Registrations} run alike on stock and on raftns. {@code
 * WriteVisibility}, {@code Failover} and {@code Calm} measure raftns alone.
 *
 * <p>Scenarios run on the main thread and keep nothing beyond a run.
 */
package io.github.raftns.bench.scenario;
