package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.store.Reads;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Keeps the names of the topics that may have lost their route when the last replica of a broker name left. The event
 * of that departure has only hashes for most of them. The names have rows and bounds of their own, so that they never
 * displace an event. These rules and bounds are part of the format. Called by {@link Batch}; stateless.
 *
 * <p>A topic that another broker name still has needs no name here, as it gets one when that broker name leaves. Only
 * the two neighbours in the order of names are compared, which bounds the work of a mass shutdown and finds most shared
 * topics. So a row may name topics that have a route, and a reader must check each against its view.
 */
final class DepartedTopicRows {
    /** Bounds the values of all rows together. The oldest rows go first. */
    static final int BYTES_MAX = 8 << 20;

    /** Bounds the packed buckets of one row. Those that do not fit are left out. */
    static final int ROW_BYTES_MAX = 2 << 20;

    private static final int NEIGHBOURS = 2;

    /** A neighbour that has none of the topics in this many buckets in a row is compared no further. */
    private static final int BUCKETS_IN_VAIN_MAX = 8;

    private DepartedTopicRows() {}

    /** Keeps the names of the removed topics, unless the event of the departure names them all. */
    static void add(RowOverlay rows, Event departure, GroupChange group) {
        if (group.topicsRemoved().size() <= Event.TOPICS_NAMED_MAX) {
            return;
        }
        List<PackedBucket> topics = thoseThatFit(notOnNeighbours(rows, group));
        if (!topics.isEmpty()) {
            rows.put(RowKeys.departedTopics(departure.sequence()), EventValues.ofDepartedTopics(topics));
            oldestBeyondBound(rows).forEach(rows::remove);
        }
    }

    private static List<PackedBucket> notOnNeighbours(Reads rows, GroupChange group) {
        List<PackedBucket> topics = new ArrayList<>(group.topicsRemoved().packedBuckets());
        for (BrokerName neighbour : neighbours(rows, group.name())) {
            int inVain = 0;
            for (int at = 0; at < topics.size() && inVain < BUCKETS_IN_VAIN_MAX; at++) {
                PackedBucket missing = StoredTopics.missingFrom(rows, neighbour, topics.get(at));
                inVain = missing.size() == topics.get(at).size() ? inVain + 1 : 0;
                topics.set(at, missing);
            }
            topics.removeIf(PackedBucket::isEmpty);
        }
        return topics;
    }

    /** Returns the broker names before and after this one, or the two before it if it is the last. */
    private static List<BrokerName> neighbours(Reads rows, BrokerName name) {
        byte[] own = RowKeys.group(name);
        List<byte[]> keys = new ArrayList<>();
        rows.scan(RowKeys.table(RowKind.GROUP), (key, value) -> {
            int order = Arrays.compareUnsigned(key, own);
            if (order != 0) {
                keys.add(key);
            }
            return order <= 0;
        });
        return keys.stream()
                .skip(Math.max(0, keys.size() - NEIGHBOURS))
                .map(RowKeys::groupName)
                .toList();
    }

    private static List<PackedBucket> thoseThatFit(List<PackedBucket> topics) {
        List<PackedBucket> fitting = new ArrayList<>();
        int bytes = 0;
        for (PackedBucket packed : topics) {
            if (bytes + packed.bytes() <= ROW_BYTES_MAX) {
                bytes += packed.bytes();
                fitting.add(packed);
            }
        }
        return fitting;
    }

    private static List<byte[]> oldestBeyondBound(RowOverlay rows) {
        List<byte[]> keys = new ArrayList<>();
        long[] surplus = {rows.totals().departedTopicBytes() - BYTES_MAX};
        if (surplus[0] > 0) {
            rows.scan(RowKeys.table(RowKind.DEPARTED_TOPICS), (key, value) -> {
                keys.add(key);
                surplus[0] -= value.length;
                return surplus[0] > 0;
            });
        }
        return keys;
    }
}
