package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.model.TopicName;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the routes of one {@link TopicBucket} that were asked for. An encoded route is several times as large as the
 * topics that it is made from, so the routes of a full route table would not fit the heap. When the cache is full,
 * arbitrary routes are evicted, and are encoded again at their next lookup. Thread-safe; reading takes no lock.
 */
final class RouteCache {
    private final Map<TopicName, RouteBodies> registered = new ConcurrentHashMap<>();
    private final Map<TopicName, RouteBodies> outer = new ConcurrentHashMap<>();
    private final long bytesMax;
    private long bytes; // guarded by this

    /** @param bytesMax a larger route is not cached */
    RouteCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns an empty cache with the same limit. */
    RouteCache emptied() {
        return new RouteCache(bytesMax);
    }

    /** Returns null if the route is not cached. */
    RouteBodies get(TopicName topic, AddressView addresses) {
        return routesOf(addresses).get(topic);
    }

    synchronized void put(TopicName topic, RouteBodies route) {
        Map<TopicName, RouteBodies> routes = routesOf(route.addresses());
        RouteBodies replaced = routes.remove(topic);
        bytes -= replaced == null ? 0 : replaced.countedBytes();
        long routeBytes = route.count();
        if (routeBytes <= bytesMax) {
            bytes += routeBytes;
            if (bytes > bytesMax) {
                evictUntilWithinLimit();
            }
            routes.put(topic, route);
        }
    }

    /** Counts the bodies that a route has encoded since it was put, if it is still cached. */
    @SuppressWarnings("ReferenceEquality") // another instance may have taken its place
    synchronized void recount(TopicName topic, RouteBodies route) {
        if (get(topic, route.addresses()) == route) {
            put(topic, route);
        }
    }

    /**
     * Evicts from the address view that has more routes, so the clients of one port cannot empty the cache of the
     * other.
     */
    private void evictUntilWithinLimit() {
        Iterator<RouteBodies> ofRegistered = registered.values().iterator();
        Iterator<RouteBodies> ofOuter = outer.values().iterator();
        while (bytes > bytesMax && (ofRegistered.hasNext() || ofOuter.hasNext())) {
            Iterator<RouteBodies> larger = outer.size() >= registered.size() ? ofOuter : ofRegistered;
            bytes -= larger.next().countedBytes();
            larger.remove();
        }
    }

    private Map<TopicName, RouteBodies> routesOf(AddressView addresses) {
        return addresses == AddressView.OUTER ? outer : registered;
    }
}
