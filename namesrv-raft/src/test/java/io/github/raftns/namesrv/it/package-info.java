/**
 * Tests clusters of complete nodes in one JVM, over real sockets and disks.
 *
 * <p>{@code Cluster} starts the nodes and injects faults; {@code NodeFiles} and {@code DataOnDisk} change their
 * configuration and data. {@code Broker}, {@code NativeBroker}, {@code Items} and {@code SessionWriter} send requests,
 * and {@code Operator} runs {@code ns}. A scenario ends with {@code Cluster.healAndVerify}, which compares the state of
 * all nodes. The tests put no upper bound on elapsed time, other than generous timeouts that end a hung test.
 */
package io.github.raftns.namesrv.it;
