/**
 * Defines the values and listeners of the client's public API. A read states its {@code Freshness} and returns an
 * {@code Answer}, such as a {@code Route}, with the {@code Stamp} of the node that gave it, or throws
 * {@code NameServerException}. {@code RouteListener} and {@code ClusterListener} receive changes.
 *
 * <p>The values are immutable and safe on any thread. The package may use {@code rpc.model} and the routes of
 * {@code rpc.message}.
 */
package io.github.raftns.client.api;
