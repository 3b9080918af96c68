package io.github.raftns.client.route;

import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.Stamp;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** Caches the latest route of each topic up to a size limit, and evicts the least recently used first. Any thread. */
final class RouteCache {
    /** A route's heap is estimated as this multiple of its JSON, for the decoded objects, plus {@link #WEIGHT_MIN}. */
    private static final int WEIGHT_FACTOR = 4;

    private static final int WEIGHT_MIN = 1_024;

    /**
     * Holds a cached route.
     *
     * @param stamp of the response with the highest index that returned or confirmed the route
     * @param atNanos when the latest such response came
     */
    record CachedRoute(Route route, Stamp stamp, long atNanos) {
        private long weight() {
            return WEIGHT_MIN + (long) WEIGHT_FACTOR * route.json().length();
        }
    }

    private final long bytesMax;
    /** Guarded by this; in the order of use. */
    private final Map<String, CachedRoute> routes = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;

    /** @param bytesMax the approximate heap limit of the cache */
    RouteCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Null when there is none. */
    synchronized CachedRoute get(String topic) {
        return routes.get(topic);
    }

    /** Keeps the route with the higher index, whichever arrives last. */
    synchronized void put(CachedRoute next) {
        CachedRoute before = routes.get(next.route().topic());
        if (before != null && before.stamp().index().compareTo(next.stamp().index()) > 0) {
            if (before.route().tag().equals(next.route().tag())) {
                routes.put(next.route().topic(), new CachedRoute(before.route(), before.stamp(), next.atNanos()));
            }
            return;
        }
        routes.put(next.route().topic(), next);
        bytes += next.weight() - (before == null ? 0 : before.weight());
        Iterator<CachedRoute> eldest = routes.values().iterator();
        while (bytes > bytesMax && eldest.hasNext()) {
            bytes -= eldest.next().weight();
            eldest.remove();
        }
    }

    /** Drops the route of a topic that a node reports as unknown, unless the route has a higher index. */
    synchronized void remove(String topic, Stamp stamp) {
        CachedRoute before = routes.get(topic);
        if (before != null && before.stamp().index().compareTo(stamp.index()) <= 0) {
            routes.remove(topic);
            bytes -= before.weight();
        }
    }

    /** Drops all routes, whatever their index, because they belong to a cluster that was replaced. */
    synchronized void clear() {
        routes.clear();
        bytes = 0;
    }

    synchronized int size() {
        return routes.size();
    }
}
