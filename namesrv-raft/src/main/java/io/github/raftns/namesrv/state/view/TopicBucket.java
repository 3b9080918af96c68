package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicChunk;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Holds the topics of one bucket for all broker names: each distinct chunk once, with the names that have it. Brokers
 * of one cluster have mostly the same topics, so a bucket has few chunks however many names there are.
 *
 * <p>It is immutable, but for its filter and a cache of the routes that were asked for. A change makes a new bucket
 * with an empty cache, and leaves the routes of the other buckets cached. Any thread may read it.
 */
final class TopicBucket {
    /** @param brokers sorted, and not empty */
    private record SharedChunk(TopicChunk chunk, long slot, List<BrokerName> brokers) {
        SharedChunk(TopicChunk chunk, List<BrokerName> brokers) {
            this(chunk, ChunkFilter.slotOf(chunk), brokers);
        }
    }

    private final List<SharedChunk> chunks;
    private final ChunkFilter filter;
    private final int topicCount;
    private final RouteCache routes = new RouteCache();

    TopicBucket() {
        this(List.of(), new ChunkFilter(List.of()), 0);
    }

    private TopicBucket(List<SharedChunk> chunks, ChunkFilter filter, int topicCount) {
        this.chunks = chunks;
        this.filter = filter;
        this.topicCount = topicCount;
    }

    /** Returns the number of distinct topics. */
    int topicCount() {
        return topicCount;
    }

    /** Returns the instance that this bucket holds of an equal chunk, or else the given one. */
    TopicChunk shared(TopicChunk chunk) {
        int at = indexOf(chunk);
        return at < 0 ? chunk : chunks.get(at).chunk();
    }

    /** Returns the bucket in which a broker name has this chunk. It must have none here yet. */
    TopicBucket with(BrokerName broker, TopicChunk chunk) {
        if (chunk.isEmpty()) {
            return this;
        }
        List<SharedChunk> more = new ArrayList<>(chunks);
        int at = indexOf(chunk);
        if (at < 0) {
            more.add(new SharedChunk(chunk, List.of(broker)));
            int count = topicCount + countMissing(chunk);
            return new TopicBucket(more, filter.tryAdd(chunk) ? filter : filterOf(more), count);
        }
        List<BrokerName> brokers = new ArrayList<>(chunks.get(at).brokers());
        brokers.add(-Collections.binarySearch(brokers, broker) - 1, broker);
        more.set(at, new SharedChunk(chunks.get(at).chunk(), brokers));
        return new TopicBucket(more, filter, topicCount);
    }

    /** Returns the bucket without the chunk that a broker name has here. */
    TopicBucket without(BrokerName broker, TopicChunk chunk) {
        if (chunk.isEmpty()) {
            return this;
        }
        List<SharedChunk> fewer = new ArrayList<>(chunks);
        int at = indexOf(chunk);
        List<BrokerName> brokers = new ArrayList<>(chunks.get(at).brokers());
        brokers.remove(Collections.binarySearch(brokers, broker));
        if (!brokers.isEmpty()) {
            fewer.set(at, new SharedChunk(chunks.get(at).chunk(), brokers));
            return new TopicBucket(fewer, filter, topicCount);
        }
        fewer.remove(at);
        if (fewer.isEmpty()) {
            return new TopicBucket();
        }
        return new TopicBucket(fewer, filter, topicCount - new TopicBucket(fewer, filter, 0).countMissing(chunk));
    }

    private static ChunkFilter filterOf(List<SharedChunk> chunks) {
        return new ChunkFilter(chunks.stream().map(SharedChunk::chunk).toList());
    }

    /** Returns what each broker name reports of the topic, sorted by broker name. */
    List<TopicReport> reports(TopicName topic) {
        List<TopicReport> reports = new ArrayList<>();
        ReportedTopic last = null;
        for (SharedChunk shared : candidates(TopicChunk.hash(topic))) {
            ReportedTopic found = shared.chunk().get(topic);
            if (found != null) {
                ReportedTopic reported = found.equals(last) ? last : found; // a cached route then holds one instance
                shared.brokers().forEach(broker -> reports.add(new TopicReport(broker, reported)));
                last = reported;
            }
        }
        reports.sort(Comparator.comparing(TopicReport::broker));
        return reports;
    }

    /** Returns whether one of the selected broker names has the topic. */
    boolean has(TopicName topic, Predicate<BrokerName> selected) {
        return candidates(TopicChunk.hash(topic)).stream()
                .anyMatch(shared -> shared.chunk().get(topic) != null
                        && shared.brokers().stream().anyMatch(selected));
    }

    /** Returns each topic of the selected broker names once, as the first of those names reports it. */
    Collection<ReportedTopic> topics(Predicate<BrokerName> selected) {
        SortedMap<BrokerName, TopicChunk> byFirstName = new TreeMap<>();
        for (SharedChunk shared : chunks) {
            shared.brokers().stream()
                    .filter(selected)
                    .findFirst()
                    .ifPresent(broker -> byFirstName.put(broker, shared.chunk()));
        }
        Map<TopicName, ReportedTopic> topics = new HashMap<>();
        byFirstName.values().stream()
                .flatMap(TopicChunk::stream)
                .forEach(topic -> topics.putIfAbsent(topic.name(), topic));
        return topics.values();
    }

    /**
     * Returns the bodies of a topic's route in a view that has this bucket, or null if no broker name has the topic.
     * Views with different brokers may overwrite each other's cached bodies, and each still gets its own.
     */
    RouteBodies route(TopicName topic, RouteView view, AddressView addresses) {
        RouteBodies cached = routes.get(topic, addresses);
        if (cached != null && cached.areValidFor(topic, view)) {
            return cached;
        }
        List<TopicReport> reports = cached == null ? reports(topic) : cached.reports();
        if (reports.isEmpty()) {
            return null;
        }
        RouteBodies fresh = new RouteBodies(topic, reports, view, addresses);
        routes.put(topic, fresh);
        return fresh;
    }

    /** Updates the cache's size. Call it after asking a route for a body, because that may have encoded one. */
    void countBodies(TopicName topic, RouteBodies route) {
        if (route.hasGrown()) {
            routes.recount(topic, route);
        }
    }

    private int indexOf(TopicChunk chunk) {
        if (chunk.isEmpty() || (filter.slotsFor(chunk.hashAt(0)) & ChunkFilter.slotOf(chunk)) == 0) {
            return -1;
        }
        for (int at = 0; at < chunks.size(); at++) {
            if (chunks.get(at).chunk().equals(chunk)) {
                return at;
            }
        }
        return -1;
    }

    /** Returns the chunks that have a topic with this hash, and a few others. */
    private List<SharedChunk> candidates(int hash) {
        long slots = filter.slotsFor(hash);
        if (slots == 0) {
            return List.of();
        }
        List<SharedChunk> candidates = new ArrayList<>();
        for (SharedChunk shared : chunks) {
            if ((shared.slot() & slots) != 0) {
                candidates.add(shared);
            }
        }
        return candidates;
    }

    /** Counts the topics of a chunk that no broker name has here. */
    private int countMissing(TopicChunk chunk) {
        int missing = 0;
        for (int index = 0; index < chunk.size(); index++) {
            missing += hasNameOf(chunk, index) ? 0 : 1;
        }
        return missing;
    }

    /** Stops at the first chunk that has the name, where {@link #candidates} would list hundreds. */
    private boolean hasNameOf(TopicChunk chunk, int index) {
        long slots = filter.slotsFor(chunk.hashAt(index));
        for (int at = 0; slots != 0 && at < chunks.size(); at++) {
            SharedChunk shared = chunks.get(at);
            if ((shared.slot() & slots) != 0 && shared.chunk().hasNameOf(chunk, index)) {
                return true;
            }
        }
        return false;
    }
}
