package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.TopicSet;

/**
 * Estimates how many bytes a row takes in memory or on disk, whichever is more. The weight depends on the row alone,
 * and not on objects that it shares with others, so nodes with equal rows compute equal weights. Settings weigh
 * nothing, as there are only a few. {@link RouteView#weightBytes} is the sum of these weights, and they also give the
 * size of a change before it is made.
 */
public final class RowWeight {
    /** Key, references, object headers and what the store adds. */
    private static final long ROW = 64;

    private static final long REPLICA = 192;
    private static final long JUDGED = 48;

    /** The objects of a packed bucket of topics, and its place in the index. */
    private static final long PACKED_BUCKET = 128;

    /** What a packed bucket and the index hold of a topic besides its record: its offset, and its hash twice. */
    private static final long TOPIC = 3L * Integer.BYTES;

    private static final char LATIN_1_MAX = 0xFF;

    private RowWeight() {}

    public static long of(GroupRecord group) {
        return ROW + text(group.name().value()) + text(group.cluster().value());
    }

    public static long of(ReplicaRecord registered) {
        long weight = ROW
                + REPLICA
                + text(registered.key().name().value())
                + text(registered.cluster().value())
                + text(registered.address().value())
                + text(registered.haServerAddress())
                + text(registered.zone());
        for (String server : registered.filterServers().addresses()) {
            weight += ROW + text(server);
        }
        return weight;
    }

    public static long of(BrokerName broker, TopicSet topics) {
        return topics.packedBuckets().size() * (ROW + PACKED_BUCKET + text(broker.value()))
                + TOPIC * topics.size()
                + topics.bytes();
    }

    static long of(FailoverGroup group) {
        long weight = ROW
                + REPLICA
                + text(group.name().value())
                + text(group.cluster().value());
        for (FailoverGroup.Replica replica : group.replicas().values()) {
            weight += ROW + text(replica.address().value()) + text(replica.checkCode());
        }
        return weight;
    }

    static long of(Tombstone tombstone) {
        return ROW
                + text(tombstone.broker().value())
                + text(tombstone.topic().value())
                + ofJudged(tombstone.versions().size());
    }

    /** Returns the weight of the data versions that a tombstone stores for this number of replicas. */
    public static long ofJudged(int replicas) {
        return JUDGED * replicas;
    }

    public static long of(KvNamespace namespace) {
        return ROW + text(namespace.value());
    }

    public static long of(KvKey item, KvValue value) {
        return ROW + text(item.namespace().value()) + text(item.key()) + text(value.text());
    }

    /** Returns a text's size in the JVM: one byte for each character, or two unless all are Latin-1; 0 for null. */
    private static long text(String text) {
        if (text == null) {
            return 0;
        }
        long length = text.length();
        for (int i = 0; i < length; i++) {
            if (text.charAt(i) > LATIN_1_MAX) {
                return 2 * length;
            }
        }
        return length;
    }
}
