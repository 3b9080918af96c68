/**
 * Implements {@code bin/cluster}, which runs a cluster on this machine's loopback address. All its state is in the
 * cluster's directory, so each call stands alone. A call runs on the main thread, except where {@code ClusterStart}
 * says otherwise.
 */
package io.github.raftns.cli.cluster;
