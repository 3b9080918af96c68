package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.model.TopicChunk;
import io.github.raftns.rpc.model.TopicName;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the routes of one {@link TopicBucket} that were asked for. An encoded route is several times as large as the
 * topics that it is made from, so the routes of a full route table would not fit the heap. When the cache is full,
 * arbitrary routes make room, and are encoded again at their next lookup. Thread-safe; reading takes no lock.
 */
final class RouteCache {
    /** The caches of all buckets together may take this part of the heap, counted for clients of one JSON dialect. */
    private static final int HEAP_SHARE = 4;

    private static final long ROUTE_BYTES = 400;
    private static final long BYTES_PER_BROKER_NAME = 250;

    private final Map<TopicName, RouteBodies> registered = new ConcurrentHashMap<>();
    private final Map<TopicName, RouteBodies> outer = new ConcurrentHashMap<>();
    private final long bytesMax;
    private long bytes; // guarded by this

    RouteCache() {
        this(Runtime.getRuntime().maxMemory() / HEAP_SHARE / TopicChunk.BUCKETS);
    }

    /** @param bytesMax one larger route is cached alone */
    RouteCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns null if the route is not cached. */
    RouteBodies get(TopicName topic, AddressView addresses) {
        return routesOf(addresses).get(topic);
    }

    synchronized void put(TopicName topic, RouteBodies route) {
        Map<TopicName, RouteBodies> routes = routesOf(route.addresses());
        bytes += bytesOf(route) - bytesOf(routes.remove(topic));
        if (bytes > bytesMax) {
            evictUntilWithinLimit();
        }
        routes.put(topic, route);
    }

    /** The view with more routes gives some up, so the clients of one port cannot empty the cache of the other. */
    private void evictUntilWithinLimit() {
        Iterator<RouteBodies> ofRegistered = registered.values().iterator();
        Iterator<RouteBodies> ofOuter = outer.values().iterator();
        while (bytes > bytesMax && (ofRegistered.hasNext() || ofOuter.hasNext())) {
            Iterator<RouteBodies> larger = outer.size() >= registered.size() ? ofOuter : ofRegistered;
            bytes -= bytesOf(larger.next());
            larger.remove();
        }
    }

    private Map<TopicName, RouteBodies> routesOf(AddressView addresses) {
        return addresses == AddressView.OUTER ? outer : registered;
    }

    private static long bytesOf(RouteBodies route) {
        return route == null
                ? 0
                : ROUTE_BYTES + BYTES_PER_BROKER_NAME * route.reports().size();
    }
}
