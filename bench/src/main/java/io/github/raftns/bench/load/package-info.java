/**
 * Generates load. {@code Frames} encodes requests once, {@code Load} sends them over many connections in a
 * {@code ClosedLoop}, an {@code OpenLoop} or a {@code FloodRun}, and {@code LoadResult} holds the counts and latencies.
 * Of an answer only the length, code and opaque are read. {@code BrokerTable} makes the requests of a broker.
 *
 * <p>One event loop does all sending and measuring; callers wait for its results.
 */
package io.github.raftns.bench.load;
