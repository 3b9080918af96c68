package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.store.Reads;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads and changes the topics of one broker name, which are stored as one row for each bucket that has any. It reads
 * only the buckets that a change touches. Owned by its {@link GroupEdit}.
 */
final class StoredTopics {
    private final RowOverlay rows;
    private final BrokerName name;
    private final List<RouteChange> changes;
    private final boolean startedEmpty;
    private TopicSet put = TopicSet.EMPTY;
    private TopicSet removed = TopicSet.EMPTY;

    /**
     * @param changes receives each row that is written
     * @param startedEmpty whether the name is known to have no topics yet
     */
    StoredTopics(RowOverlay rows, BrokerName name, List<RouteChange> changes, boolean startedEmpty) {
        this.rows = rows;
        this.name = name;
        this.changes = changes;
        this.startedEmpty = startedEmpty;
    }

    static boolean has(Reads rows, BrokerName name, TopicName topic) {
        return find(rows, name, topic) != null;
    }

    /** Returns those of the topics that the broker name lacks. A bucket with equal bytes is not parsed. */
    static PackedBucket missingFrom(Reads rows, BrokerName name, PackedBucket topics) {
        byte[] key = RowKeys.topics(name, topics.bucket());
        byte[] value = rows.get(key);
        if (value == null) {
            return topics;
        }
        return Arrays.equals(value, RowValues.of(topics))
                ? PackedBucket.EMPTY
                : topics.missingFrom(RowValues.topics(key, value));
    }

    /** Returns null if there is no such topic. */
    ReportedTopic get(TopicName topic) {
        return find(rows, name, topic);
    }

    private static ReportedTopic find(Reads rows, BrokerName name, TopicName topic) {
        return read(rows, name, PackedBucket.bucketOf(topic)).get(topic);
    }

    TopicSet all() {
        List<PackedBucket> packedBuckets = new ArrayList<>();
        rows.scan(
                RowKeys.rowsOf(RowKind.TOPICS, name), (key, value) -> packedBuckets.add(RowValues.topics(key, value)));
        return TopicSet.ofPacked(packedBuckets);
    }

    /** Adds or changes topics. A known mapping stays if the topic comes without one. */
    void put(TopicSet reported) {
        TopicSet known = read(reported.packedBuckets().stream().map(PackedBucket::bucket));
        TopicSet changed = reported.differenceFrom(known);
        write(changed, known, changed.over(known));
        put = changed.over(put);
    }

    /** Removes these topics, and returns how many of them existed. */
    int remove(Collection<TopicName> topics) {
        TopicSet known = read(topics.stream().map(PackedBucket::bucketOf).distinct());
        return remove(known, known.without(topics));
    }

    void removeAll() {
        remove(all(), TopicSet.EMPTY);
    }

    private int remove(TopicSet known, TopicSet kept) {
        TopicSet gone = known.missingFrom(kept);
        write(gone, known, kept);
        removed = gone.over(removed);
        return gone.size();
    }

    /** Returns the topics that were added or changed through this object. */
    TopicSet topicsPut() {
        return put;
    }

    /** Returns the topics that were removed through this object. */
    TopicSet topicsRemoved() {
        return removed;
    }

    /** Writes the result's packed buckets of the buckets in which something changed. */
    private void write(TopicSet changed, TopicSet known, TopicSet result) {
        for (PackedBucket packed : changed.packedBuckets()) {
            int bucket = packed.bucket();
            RouteChange change = new RouteChange.TopicsReplaced(name, bucket, result.packed(bucket));
            RowChange.Row row = RowChange.row(change);
            if (rows.replace(row.key(), RowValues.of(known.packed(bucket)), row.value())) {
                changes.add(change);
            }
        }
    }

    private TopicSet read(Stream<Integer> buckets) {
        return startedEmpty && put.isEmpty()
                ? TopicSet.EMPTY
                : TopicSet.ofPacked(
                        buckets.map(bucket -> read(rows, name, bucket)).toList());
    }

    private static PackedBucket read(Reads rows, BrokerName name, int bucket) {
        byte[] key = RowKeys.topics(name, bucket);
        byte[] value = rows.get(key);
        return value == null ? PackedBucket.EMPTY : RowValues.topics(key, value);
    }
}
