/**
 * Holds an application that uses RocketMQ's own client, for the tests and benchmarks of the agent. It is written for
 * Java 8, and {@code ApplicationBuild} compiles it against each release of the client that it runs with. It reports on
 * standard output, in the lines that {@code StockApplication} reads.
 */
package io.github.raftns.application;
