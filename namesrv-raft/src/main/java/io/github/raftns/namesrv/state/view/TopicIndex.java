package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the broker names that have a topic, through one {@link TopicBucket} for each bucket of a {@link TopicSet}. It
 * is immutable, and its successor shares the buckets that did not change. Any thread may read it.
 */
final class TopicIndex {
    private final TopicBucket[] buckets;
    private final int size;
    private final SortedTopics sorted;

    private TopicIndex(TopicBucket[] buckets, int size, SortedTopics sorted) {
        this.sorted = sorted;
        this.buckets = buckets;
        this.size = size;
    }

    /** @param cachedBytesMax the limit of the cached routes in all buckets together, also in its successors */
    static TopicIndex empty(long cachedBytesMax) {
        return new TopicIndex(
                Stream.generate(() -> new TopicBucket(new RouteCache(cachedBytesMax / PackedBucket.BUCKETS)))
                        .limit(PackedBucket.BUCKETS)
                        .toArray(TopicBucket[]::new),
                0,
                new SortedTopics());
    }

    /** Returns the number of distinct topics. */
    int size() {
        return size;
    }

    TopicBucket bucketOf(TopicName topic) {
        return buckets[PackedBucket.bucketOf(topic)];
    }

    /** Passes each topic of the selected broker names to the action once, in no order. */
    void forEachName(Predicate<BrokerName> selected, Consumer<TopicName> action) {
        for (TopicBucket bucket : buckets) {
            bucket.forEachName(selected, action);
        }
    }

    List<TopicName> sortedNames() {
        return sorted.of(buckets);
    }

    Stream<ReportedTopic> unusualTopics() {
        return Arrays.stream(buckets).flatMap(bucket -> bucket.unusualTopics().stream());
    }

    /** Begins a successor; this index stays as it is. */
    Edit edit() {
        return new Edit(this);
    }

    /** Collects changes and builds the successor. It belongs to the thread that made it. */
    static final class Edit {
        private final TopicBucket[] buckets;
        private final SortedTopics sorted;
        private int size;

        private Edit(TopicIndex origin) {
            this.size = origin.size;
            this.sorted = origin.sorted;
            this.buckets = origin.buckets.clone();
        }

        /**
         * Replaces a broker name's packed bucket of a bucket, and returns the instance of the new one that all names
         * share.
         */
        PackedBucket replace(BrokerName broker, int bucket, PackedBucket before, PackedBucket after) {
            PackedBucket shared = buckets[bucket].shared(after);
            if (!shared.equals(before)) {
                TopicBucket changed = buckets[bucket].without(broker, before).with(broker, shared);
                size += changed.topicCount() - buckets[bucket].topicCount();
                buckets[bucket] = changed;
            }
            return shared;
        }

        TopicIndex freeze() {
            return new TopicIndex(buckets, size, sorted);
        }
    }
}
