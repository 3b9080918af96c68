/**
 * Holds what every comparison with stock RocketMQ needs: NameServers of either kind, a pair of brokers, and the counts of
 * what applications lose. The benchmarks, the end-to-end tests and the demo share them.
 *
 * <p>The thread that starts servers or brokers owns them. The counts are immutable.
 */
package io.github.raftns.lab.comparison;
