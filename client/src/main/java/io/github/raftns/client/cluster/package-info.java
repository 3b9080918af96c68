/**
 * The nodes of the cluster: where they are, who leads, which of them are well, and the connections to them.
 *
 * <p>Others use {@link io.github.raftns.client.leader.AddressSource} (where nodes may be found) and {@link
 * io.github.raftns.client.cluster.Connections} (a connection of one's own to a node that is well). May know {@code
 * client.api} and {@code rpc}.
 */
package io.github.raftns.client.cluster;
