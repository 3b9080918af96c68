package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/**
 * Holds the topics of one bucket for all broker names: each distinct packed bucket once, with the names that have it.
 * Brokers of one cluster have mostly the same topics, so a bucket has few packed buckets however many names there are.
 *
 * <p>It is immutable, but for its filter and the caches of what was asked for. A change makes a new bucket
 * with empty caches, and leaves the routes of the other buckets cached. Any thread may read it.
 */
final class TopicBucket {
    /** @param brokers not empty */
    private record SharedBucket(PackedBucket packed, long slot, PSortedSet<BrokerName> brokers) {
        SharedBucket(PackedBucket packed, PSortedSet<BrokerName> brokers) {
            this(packed, PackedBucketFilter.slotOf(packed), brokers);
        }

        boolean isOf(Predicate<BrokerName> selected) {
            for (BrokerName broker : brokers) {
                if (selected.test(broker)) {
                    return true;
                }
            }
            return false;
        }
    }

    private static final SoftReference<List<ReportedTopic>> UNKNOWN = new SoftReference<>(null);

    private final List<SharedBucket> packedBuckets;
    private final PackedBucketFilter filter;
    private final int topicCount;
    private final RouteCache routes;
    private volatile SoftReference<List<ReportedTopic>> unusualTopics = UNKNOWN;

    /** Creates a bucket without topics. Its successors get caches of the same size. */
    TopicBucket(RouteCache routes) {
        this(List.of(), new PackedBucketFilter(List.of()), 0, routes);
    }

    private TopicBucket(
            List<SharedBucket> packedBuckets, PackedBucketFilter filter, int topicCount, RouteCache routes) {
        this.routes = routes;
        this.packedBuckets = packedBuckets;
        this.filter = filter;
        this.topicCount = topicCount;
    }

    /** Returns the number of distinct topics. */
    int topicCount() {
        return topicCount;
    }

    /** Returns an object that another bucket has only if it has the same topics. It retains no cached route. */
    Object contents() {
        return packedBuckets;
    }

    /** Returns the instance that this bucket holds of an equal packed bucket, or else the given one. */
    PackedBucket shared(PackedBucket packed) {
        int at = indexOf(packed);
        return at < 0 ? packed : packedBuckets.get(at).packed();
    }

    /** Returns the bucket in which a broker name has this packed bucket. It must have none here yet. */
    TopicBucket with(BrokerName broker, PackedBucket packed) {
        if (packed.isEmpty()) {
            return this;
        }
        List<SharedBucket> more = new ArrayList<>(packedBuckets);
        int at = indexOf(packed);
        if (at < 0) {
            more.add(new SharedBucket(packed, TreePSet.singleton(broker)));
            int count = topicCount + countMissing(packed);
            return successor(more, filter.tryAdd(packed) ? filter : filterOf(more), count);
        }
        SharedBucket shared = packedBuckets.get(at);
        more.set(at, new SharedBucket(shared.packed(), shared.brokers().plus(broker)));
        return successor(more, filter, topicCount);
    }

    /** Returns the bucket without the packed bucket that a broker name has here. */
    TopicBucket without(BrokerName broker, PackedBucket packed) {
        if (packed.isEmpty()) {
            return this;
        }
        List<SharedBucket> fewer = new ArrayList<>(packedBuckets);
        int at = indexOf(packed);
        PSortedSet<BrokerName> brokers = packedBuckets.get(at).brokers().minus(broker);
        if (!brokers.isEmpty()) {
            fewer.set(at, new SharedBucket(packedBuckets.get(at).packed(), brokers));
            return successor(fewer, filter, topicCount);
        }
        fewer.remove(at);
        if (fewer.isEmpty()) {
            return new TopicBucket(routes.emptied());
        }
        return successor(fewer, filter, topicCount - successor(fewer, filter, 0).countMissing(packed));
    }

    private TopicBucket successor(List<SharedBucket> buckets, PackedBucketFilter theirFilter, int count) {
        return new TopicBucket(buckets, theirFilter, count, routes.emptied());
    }

    private static PackedBucketFilter filterOf(List<SharedBucket> packedBuckets) {
        return new PackedBucketFilter(
                packedBuckets.stream().map(SharedBucket::packed).toList());
    }

    /** Returns what each broker name reports of the topic, sorted by broker name. */
    List<TopicReport> reports(TopicName topic) {
        List<TopicReport> reports = new ArrayList<>();
        ReportedTopic last = null;
        for (SharedBucket shared : candidates(PackedBucket.hash(topic))) {
            ReportedTopic found = shared.packed().get(topic);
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
        for (SharedBucket shared : candidates(PackedBucket.hash(topic))) {
            if (shared.packed().get(topic) != null && shared.isOf(selected)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Passes each topic of the selected broker names to the action once. Most records repeat one of another packed
     * bucket, and are recognised without decoding their names.
     */
    void forEachName(Predicate<BrokerName> selected, Consumer<TopicName> action) {
        List<PackedBucket> walked = new ArrayList<>();
        int records = 0;
        for (SharedBucket shared : packedBuckets) {
            if (shared.isOf(selected)) {
                walked.add(shared.packed());
                records += shared.packed().size();
            }
        }
        int expected = Math.min(topicCount, records);
        int slots = Integer.highestOneBit(expected + 1) << 2;
        PackedBucket[] lastPacked = new PackedBucket[slots];
        int[] lastIndex = new int[slots];
        Set<String> names = HashSet.newHashSet(expected);
        for (PackedBucket packed : walked) {
            for (int index = 0; index < packed.size(); index++) {
                int slot = packed.hashAt(index) & (slots - 1);
                if (lastPacked[slot] == null || !packed.isSame(index, lastPacked[slot], lastIndex[slot])) {
                    lastPacked[slot] = packed;
                    lastIndex[slot] = index;
                    String name = packed.nameAt(index);
                    if (names.add(name)) {
                        action.accept(new TopicName(name));
                    }
                }
            }
        }
    }

    /** Returns what broker names report that is not {@linkplain PackedBucket#isOrdinary ordinary}. */
    List<ReportedTopic> unusualTopics() {
        List<ReportedTopic> unusual = unusualTopics.get();
        if (unusual == null) {
            unusual = findUnusualTopics();
            unusualTopics = new SoftReference<>(unusual);
        }
        return unusual;
    }

    private List<ReportedTopic> findUnusualTopics() {
        List<ReportedTopic> unusual = new ArrayList<>();
        for (SharedBucket shared : packedBuckets) {
            PackedBucket packed = shared.packed();
            for (int index = 0; index < packed.size(); index++) {
                if (!packed.isOrdinary(index)) {
                    unusual.add(packed.topicAt(index));
                }
            }
        }
        return unusual;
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

    private int indexOf(PackedBucket packed) {
        if (packed.isEmpty() || (filter.slotsFor(packed.hashAt(0)) & PackedBucketFilter.slotOf(packed)) == 0) {
            return -1;
        }
        for (int at = 0; at < packedBuckets.size(); at++) {
            if (packedBuckets.get(at).packed().equals(packed)) {
                return at;
            }
        }
        return -1;
    }

    /** Returns the packed buckets that have a topic with this hash, and a few others. */
    private List<SharedBucket> candidates(int hash) {
        long slots = filter.slotsFor(hash);
        if (slots == 0) {
            return List.of();
        }
        List<SharedBucket> candidates = new ArrayList<>();
        for (SharedBucket shared : packedBuckets) {
            if ((shared.slot() & slots) != 0) {
                candidates.add(shared);
            }
        }
        return candidates;
    }

    /** Counts the topics of a packed bucket that no broker name has here. */
    private int countMissing(PackedBucket packed) {
        int missing = 0;
        for (int index = 0; index < packed.size(); index++) {
            missing += hasNameOf(packed, index) ? 0 : 1;
        }
        return missing;
    }

    /** Stops at the first packed bucket that has the name, where {@link #candidates} would list hundreds. */
    private boolean hasNameOf(PackedBucket packed, int index) {
        long slots = filter.slotsFor(packed.hashAt(index));
        for (int at = 0; slots != 0 && at < packedBuckets.size(); at++) {
            SharedBucket shared = packedBuckets.get(at);
            if ((shared.slot() & slots) != 0 && shared.packed().hasNameOf(packed, index)) {
                return true;
            }
        }
        return false;
    }
}
