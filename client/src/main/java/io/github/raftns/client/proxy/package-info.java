/**
 * Serves stock RocketMQ clients through the native client, so that an unchanged application gets failover from an
 * address on its own machine. {@code NameServerProxy} listens, {@code Relay} forwards each request, {@code Translation}
 * converts it and its response, and {@code LastRoutes} caches routes for outages.
 *
 * <p>The proxy runs on the client's event loop, and the cache is guarded by its own lock. The package may use
 * {@code client.call}, {@code client.api}, {@code rpc.server}, {@code rpc.transport}, {@code rpc.message},
 * {@code rpc.model} and {@code rpc.time}.
 */
package io.github.raftns.client.proxy;
