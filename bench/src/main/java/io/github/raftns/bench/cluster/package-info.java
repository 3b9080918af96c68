/**
 * Runs the servers that the benchmarks compare. {@code StockServer} and {@code RaftnsServer} implement {@code Server}
 * with processes of the lab, and report the CPU time and memory that those have used. {@code ProfiledCluster} serves
 * the failover benchmarks.
 *
 * <p>The objects belong to the main thread.
 */
package io.github.raftns.bench.cluster;
