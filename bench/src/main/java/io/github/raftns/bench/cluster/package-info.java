/**
 * Runs the servers that the benchmarks compare. {@code Launcher} starts the processes of either side as a {@code
 * Server}, which reports the CPU time and memory that they use. {@code ProfiledCluster} serves the benchmarks of lost
 * and undisturbed leaders.
 *
 * <p>The objects belong to the main thread.
 */
package io.github.raftns.bench.cluster;
