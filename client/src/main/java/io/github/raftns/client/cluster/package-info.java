/**
 * Tracks the nodes of the cluster: where they are, which one leads, which are healthy, and the connections to them.
 *
 * <p>A call asks {@code NodeSelector} for a {@code Node}, sends over its {@code Transport}, and reports the response to
 * {@code Cluster}. From there {@code Discovery} updates {@code Membership} and the leader, and
 * {@code NodeHealthTracker} the node's health. {@code AddressPoller} and {@code Prober} feed both in the background.
 * Watches get a connection of their own through {@code Connections}.
 *
 * <p>Any thread may call. Responses arrive on the event loop and periodic work runs on the timer thread. Each class
 * guards its own state and holds no lock while it sends or calls a listener. The package may use {@code client.api},
 * {@code client.leader} and {@code rpc}.
 */
package io.github.raftns.client.cluster;
