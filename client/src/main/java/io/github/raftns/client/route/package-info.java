/**
 * Looks up topic routes, caches them, and serves them from the cache while no node answers. {@code Routes} takes each
 * lookup and consults {@code RouteCache}; {@code BatchLookup} handles many topics at once.
 *
 * <p>Any thread may call, and the cache's lock is held only for a map operation. The package may use
 * {@code client.api}, {@code client.call} and {@code rpc}.
 */
package io.github.raftns.client.route;
