package io.github.raftns.client.route;

import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.CallbackDispatcher;
import io.github.raftns.client.call.Caller;
import io.github.raftns.client.call.Reply;
import io.github.raftns.client.route.RouteCache.CachedRoute;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Names;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Looks up routes through the cache. A cached route that has not changed costs only a response header. If no node
 * answers in time, the cached route is returned with its age. Any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
public final class Routes {
    /**
     * A lookup with a cached route waits a third of its timeout: a producer is better served by that route now than by
     * the same one later.
     */
    private static final int CACHED_TIMEOUT_DIVISOR = 3;

    private final Caller caller;
    private final MonotonicClock clock;
    private final RouteCache cache;
    private final LongAdder served = new LongAdder();
    private volatile Duration keptFor = Duration.ZERO;

    /** @param cacheBytesMax the approximate heap limit of the route cache */
    public Routes(Caller caller, MonotonicClock clock, long cacheBytesMax) {
        this.caller = caller;
        this.clock = clock;
        this.cache = new RouteCache(cacheBytesMax);
    }

    /** @return empty when there surely is no such topic; fails with {@link NameServerException} */
    public CompletableFuture<Answer<Optional<Route>>> lookUp(TopicName topic, Freshness freshness, Duration timeout) {
        CachedRoute known = cache.get(topic.value());
        boolean hasFallback = known != null && suffices(known, freshness);
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("topic", topic.value());
        if (known != null) {
            fields.put(ExtensionFields.TAG, known.route().tag());
        }
        Duration callTimeout = hasFallback ? timeout.dividedBy(CACHED_TIMEOUT_DIVISOR) : timeout;
        Call call =
                new Call(RequestCode.LOOKUP_ROUTE, fields, EncodedBody.EMPTY, Call.Kind.READ, freshness, callTimeout);
        CompletableFuture<Answer<Optional<Route>>> asked =
                caller.ask(call, reply -> read(call, topic.value(), known, reply));
        return hasFallback ? orElse(asked, () -> kept(known).map(Optional::of)) : asked;
    }

    /**
     * Looks up several topics, in one round trip unless there are very many.
     *
     * @return the routes of those that exist, read at the index that the stamp names or later
     * @throws IllegalArgumentException when there is no topic
     */
    public CompletableFuture<Answer<SortedMap<String, Route>>> lookUp(
            Collection<TopicName> topics, Freshness freshness, Duration timeout) {
        if (topics.isEmpty()) {
            throw new IllegalArgumentException("no topic to look up");
        }
        SortedMap<String, CachedRoute> known = new TreeMap<>();
        for (TopicName topic : topics) {
            CachedRoute kept = cache.get(topic.value());
            known.put(topic.value(), kept != null && suffices(kept, freshness) ? kept : null);
        }
        boolean hasFallback = !known.containsValue(null);
        Duration callTimeout = hasFallback ? timeout.dividedBy(CACHED_TIMEOUT_DIVISOR) : timeout;
        CompletableFuture<Answer<SortedMap<String, Route>>> asked =
                new BatchLookup(this, caller, clock, known.keySet(), freshness, callTimeout).lookUp();
        return hasFallback ? orElse(asked, () -> kept(known.values())) : asked;
    }

    /** Combines cached routes into one answer, which has the stamp and the age of the oldest. */
    private Answer<SortedMap<String, Route>> kept(Collection<CachedRoute> all) {
        SortedMap<String, Route> routes = new TreeMap<>();
        Answer<Route> oldest = null;
        for (CachedRoute known : all) {
            Answer<Route> answer = kept(known);
            routes.put(answer.value().topic(), answer.value());
            if (oldest == null || answer.kept().compareTo(oldest.kept()) > 0) {
                oldest = answer;
            }
        }
        return oldest.map(route -> Collections.unmodifiableSortedMap(routes));
    }

    /** How often the last known route was the answer because no node gave one. */
    public long served() {
        return served.sum();
    }

    /** Returns the age of the cached route that answered the last lookup, or zero if a node answered it. */
    public Duration keptFor() {
        return keptFor;
    }

    /** Clears the cache, because another cluster has replaced the one that its routes came from. */
    public void forget() {
        cache.clear();
    }

    // --- shared with lookups of many topics

    /** The last known route; null when there is none. */
    CachedRoute known(String topic) {
        return cache.get(topic);
    }

    private boolean suffices(CachedRoute known, Freshness freshness) {
        LogIndex shown = known.stamp().index();
        return switch (freshness.level()) {
            case LOCAL -> true;
            case SEEN -> shown.compareTo(caller.routeChanged(known.route().topic())) >= 0;
            case AT_LEAST -> shown.compareTo(freshness.index()) >= 0;
            case LINEARIZABLE -> false;
        };
    }

    /** Decodes and caches the route that a node has returned. */
    Route changed(String topic, EncodedBody json, String tag, Stamp stamp) throws BodyException {
        // A node would refuse an overlong tag. Without one, each lookup merely fetches the whole route.
        String usable = tag.length() <= Names.LENGTH_MAX ? tag : "";
        return confirmed(new Route(topic, RouteBody.decode(json), json, usable), stamp);
    }

    Route confirmed(Route route, Stamp stamp) {
        cache.put(new CachedRoute(route, stamp, clock.nanoTime()));
        answered();
        return route;
    }

    void gone(String topic, Stamp stamp) {
        cache.remove(topic, stamp);
        answered();
    }

    /** Falls back to the cached answer if no node answers or the client is overloaded, but not after a refusal. */
    static <T> CompletableFuture<T> orElse(CompletableFuture<T> asked, Supplier<T> lastKnown) {
        CompletableFuture<T> either = new CompletableFuture<>();
        asked.whenComplete((answer, fault) -> {
            if (fault == null) {
                either.complete(answer);
            } else if (fault instanceof NameServerException failure
                    && (failure.reason() == Reason.NO_ANSWER || failure.reason() == Reason.OVERLOADED)) {
                either.complete(lastKnown.get());
            } else {
                either.completeExceptionally(fault);
            }
        });
        CallbackDispatcher.cancelWith(either, asked);
        return either;
    }

    Answer<Route> kept(CachedRoute known) {
        // at least 1 ns, because zero marks an answer from a node
        Duration age = Duration.ofNanos(Math.max(1, clock.nanoTime() - known.atNanos()));
        served.increment();
        keptFor = age;
        return new Answer<>(known.route(), known.stamp(), age);
    }

    private void answered() {
        if (!keptFor.isZero()) {
            keptFor = Duration.ZERO;
        }
    }

    private Answer<Optional<Route>> read(Call call, String topic, CachedRoute known, Reply reply) throws BodyException {
        Stamp stamp = reply.stamp();
        return switch (reply.code()) {
            case ResponseCode.SUCCESS -> {
                String tag = reply.field(ExtensionFields.TAG).orElse("");
                yield new Answer<>(Optional.of(changed(topic, reply.body(), tag, stamp)), stamp);
            }
            case ResponseCode.NOT_CHANGED -> {
                if (known == null) {
                    throw reply.refusal(call);
                }
                yield new Answer<>(Optional.of(confirmed(known.route(), stamp)), stamp);
            }
            case ResponseCode.TOPIC_NOT_EXIST -> {
                gone(topic, stamp);
                yield new Answer<>(Optional.empty(), stamp);
            }
            default -> throw reply.refusal(call);
        };
    }
}
