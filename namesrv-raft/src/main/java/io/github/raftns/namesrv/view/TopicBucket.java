package io.github.raftns.namesrv.view;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicChunk;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Holds the topics of one bucket for all broker names: each distinct chunk once, with the names that have it. Brokers of
 * one cluster have mostly the same topics, so a bucket has few chunks however many names there are.
 *
 * <p>It is immutable, but for a cache of the routes that were asked for. A change makes a new bucket with an empty
 * cache, and leaves the routes of the other buckets cached. Any thread may read it.
 */
final class TopicBucket {
    /** @param brokers sorted, and not empty */
    private record SharedChunk(TopicChunk chunk, List<BrokerName> brokers) {}

    /** The newest comes first, because watches ask for every topic of a chunk as soon as it has come. */
    private final List<SharedChunk> chunks;

    /** The hashes of the topics of all chunks, ascending. They rule most unknown topics out without asking each chunk. */
    private final int[] hashes;

    private final int topicCount;
    private final BucketRoutes routes = new BucketRoutes();

    TopicBucket() {
        this(List.of(), new int[0], 0);
    }

    private TopicBucket(List<SharedChunk> chunks, int[] hashes, int topicCount) {
        this.chunks = chunks;
        this.hashes = hashes;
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
            more.add(0, new SharedChunk(chunk, List.of(broker)));
            return new TopicBucket(more, hashesWith(chunk), topicCount + countMissing(chunk));
        }
        List<BrokerName> brokers = new ArrayList<>(chunks.get(at).brokers());
        brokers.add(-Collections.binarySearch(brokers, broker) - 1, broker);
        more.set(at, new SharedChunk(chunks.get(at).chunk(), brokers));
        return new TopicBucket(more, hashes, topicCount);
    }

    /** Returns the bucket without the chunk that a broker name has here. */
    TopicBucket without(BrokerName broker, TopicChunk chunk) {
        if (chunk.isEmpty()) {
            return this;
        }
        List<SharedChunk> fewer = new ArrayList<>(chunks);
        int at = indexOf(chunk);
        List<BrokerName> brokers = new ArrayList<>(chunks.get(at).brokers());
        brokers.remove(broker);
        if (!brokers.isEmpty()) {
            fewer.set(at, new SharedChunk(chunks.get(at).chunk(), brokers));
            return new TopicBucket(fewer, hashes, topicCount);
        }
        fewer.remove(at);
        TopicBucket rest = new TopicBucket(fewer, hashesWithout(chunk), 0);
        return new TopicBucket(fewer, rest.hashes, topicCount - rest.countMissing(chunk));
    }

    /** Returns what each broker name reports of the topic, sorted by broker name. */
    List<TopicReport> reports(TopicName topic) {
        List<TopicReport> reports = new ArrayList<>();
        int chunksLeft = occurrences(TopicChunk.hash(topic)); // at most so many have the topic
        for (int at = 0; chunksLeft > 0 && at < chunks.size(); at++) {
            ReportedTopic reported = chunks.get(at).chunk().get(topic);
            if (reported != null) {
                chunks.get(at).brokers().forEach(broker -> reports.add(new TopicReport(broker, reported)));
                chunksLeft--;
            }
        }
        reports.sort(Comparator.comparing(TopicReport::broker));
        return reports;
    }

    /** Returns whether one of the selected broker names has the topic. */
    boolean has(TopicName topic, Predicate<BrokerName> selected) {
        return mayHave(TopicChunk.hash(topic))
                && chunks.stream()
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
    RouteBodies route(TopicName topic, RouteView view) {
        RouteBodies cached = routes.get(topic);
        if (cached != null && cached.holdFor(topic, view)) {
            return cached;
        }
        List<TopicReport> reports = cached == null ? reports(topic) : cached.reports();
        if (reports.isEmpty()) {
            return null;
        }
        RouteBodies fresh = new RouteBodies(topic, reports, view);
        routes.put(topic, fresh);
        return fresh;
    }

    private int indexOf(TopicChunk chunk) {
        for (int at = 0; at < chunks.size(); at++) {
            if (chunks.get(at).chunk().equals(chunk)) {
                return at;
            }
        }
        return -1;
    }

    private boolean mayHave(int hash) {
        return Arrays.binarySearch(hashes, hash) >= 0;
    }

    private int occurrences(int hash) {
        int first = firstAtLeast(hash, 0);
        return (hash == Integer.MAX_VALUE ? hashes.length : firstAtLeast(hash + 1, first)) - first;
    }

    /** Counts the topics of a chunk that no broker name has here. */
    private int countMissing(TopicChunk chunk) {
        return (int) IntStream.range(0, chunk.size())
                .filter(index -> !mayHave(chunk.hashAt(index))
                        || chunks.stream().noneMatch(shared -> shared.chunk().hasNameOf(chunk, index)))
                .count();
    }

    private int[] hashesWith(TopicChunk chunk) {
        int[] more = new int[hashes.length + chunk.size()];
        int from = 0;
        for (int index = 0; index < chunk.size(); index++) {
            int to = firstAtLeast(chunk.hashAt(index), from);
            System.arraycopy(hashes, from, more, from + index, to - from);
            more[to + index] = chunk.hashAt(index);
            from = to;
        }
        System.arraycopy(hashes, from, more, from + chunk.size(), hashes.length - from);
        return more;
    }

    private int[] hashesWithout(TopicChunk chunk) {
        int[] fewer = new int[hashes.length - chunk.size()];
        int from = 0;
        for (int index = 0; index < chunk.size(); index++) {
            int to = firstAtLeast(chunk.hashAt(index), from);
            System.arraycopy(hashes, from, fewer, from - index, to - from);
            from = to + 1;
        }
        System.arraycopy(hashes, from, fewer, from - chunk.size(), hashes.length - from);
        return fewer;
    }

    /** Unlike {@link Arrays#binarySearch}, this finds the first of several equal hashes. */
    private int firstAtLeast(int hash, int from) {
        int low = from;
        int high = hashes.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (hashes[middle] < hash) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
