package io.github.raftns.client.proxy;

import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the latest routes for the time when no node answers. The least recently used routes are evicted first.
 * Any thread.
 */
final class LastRoutes {
    /** As long as a node without a leader serves what it has ({@code raft.serveStaleFor}). */
    static final Duration AGE_MAX = Duration.ofHours(1);

    /** The estimated heap that a cached route takes besides its body. */
    private static final int OVERHEAD_BYTES = 1_024;

    private static final Duration BETWEEN_LINES = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(LastRoutes.class);

    /**
     * Identifies a cached route by the request's topic, JSON dialect and zone, and by the caller who may be given it.
     *
     * @param signature of the lookup, which is the same each time for one access key; empty for an unsigned one
     */
    record Key(LookupRouteRequest request, String signature) {
        /** Longer than any real signature, so what is cut off could never be verified. */
        private static final int SIGNATURE_LENGTH_MAX = 64;

        Key {
            signature = signature.substring(0, Math.min(signature.length(), SIGNATURE_LENGTH_MAX));
        }

        /** Leaves the signature out. */
        @Override
        public String toString() {
            return request.toString();
        }
    }

    /**
     * @param tag by which nodes tell whether it has changed; empty when they gave none
     * @param index of the state that it was read from
     * @param atNanos when a node answered it
     */
    record CachedRoute(EncodedBody route, String tag, LogIndex index, long atNanos) {
        private long weight() {
            return (long) OVERHEAD_BYTES + route.length();
        }
    }

    private final MonotonicClock clock;
    private final long bytesMax;

    // guarded by this
    private final Map<Key, CachedRoute> routes = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;
    private long loggedNanos;
    private boolean logged;
    private long suppressed;

    /** @param bytesMax the approximate heap limit of the cache */
    LastRoutes(MonotonicClock clock, long bytesMax) {
        this.clock = clock;
        this.bytesMax = bytesMax;
    }

    /** Empty when there is none, or none young enough. */
    synchronized Optional<CachedRoute> get(Key key) {
        return Optional.ofNullable(routes.get(key))
                .filter(kept -> clock.nanoTime() - kept.atNanos() <= AGE_MAX.toNanos());
    }

    /** Keeps an entry with a higher index, but resets its age if this response confirms it. */
    synchronized void put(Key key, EncodedBody route, String tag, LogIndex index) {
        CachedRoute next = new CachedRoute(route, tag, index, clock.nanoTime());
        CachedRoute before = routes.get(key);
        if (before != null && before.index().compareTo(index) > 0) {
            if (before.tag().equals(tag)) {
                routes.put(key, new CachedRoute(before.route(), tag, before.index(), next.atNanos()));
            }
            return;
        }
        routes.put(key, next);
        bytes += next.weight() - (before == null ? 0 : before.weight());
        Iterator<CachedRoute> eldest = routes.values().iterator();
        while (bytes > bytesMax && eldest.hasNext()) {
            bytes -= eldest.next().weight();
            eldest.remove();
        }
    }

    /** Drops the route unless it is newer than this index, because its topic is gone or the caller was refused. */
    synchronized void remove(Key key, LogIndex index) {
        CachedRoute before = routes.get(key);
        if (before != null && before.index().compareTo(index) <= 0) {
            routes.remove(key);
            bytes -= before.weight();
        }
    }

    synchronized void clear() {
        routes.clear();
        bytes = 0;
    }

    /** Logs that no node has answered, and what the caller got. It writes one line in 10 s, and counts the rest. */
    void logFallback(Key key, Optional<CachedRoute> kept, String problem) {
        long now = clock.nanoTime();
        long others;
        synchronized (this) {
            if (logged && now - loggedNanos < BETWEEN_LINES.toNanos()) {
                suppressed++;
                return;
            }
            logged = true;
            loggedNanos = now;
            others = suppressed;
            suppressed = 0;
        }
        String instead = kept.map(last ->
                        "the route of " + Duration.ofNanos(now - last.atNanos()).toSeconds() + " s ago")
                .orElse(
                        key.request().expectsUnknownTopic()
                                ? "no such topic"
                                : "nothing, and its connection is closed");
        LOG.warn(
                "event=no-node-answers topic={} answer=\"{}\" others-before={}: {}",
                Printable.field(Printable.excerpt(key.request().topic().value())),
                instead,
                others,
                Printable.of(problem));
    }
}
