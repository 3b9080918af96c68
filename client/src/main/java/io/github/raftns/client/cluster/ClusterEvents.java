package io.github.raftns.client.cluster;

import io.github.raftns.client.api.ClusterListener;

/**
 * Holds the callbacks through which {@link Discovery} and {@link NodeHealthTracker} announce a change. None may block.
 *
 * @param listener receives changes of leader, node health and cluster identity
 * @param recheckConnections closes the dedicated connections whose node no longer suits them
 * @param wakeCalls retries the calls that found no usable node
 */
record ClusterEvents(ClusterListener listener, Runnable recheckConnections, Runnable wakeCalls) {}
