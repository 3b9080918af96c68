package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicSetBuilder;
import io.github.raftns.store.KeyValueStore;
import io.github.raftns.store.Reads;
import io.github.raftns.store.WriteBatch;
import java.util.List;
import java.util.SortedMap;

/**
 * Fills an empty store with the state that a new history starts from. Rows are written in small batches, so a state of
 * any size needs little memory. One thread uses it.
 */
public final class FirstState {
    private static final int BATCH_BYTES_MAX = 1 << 20;

    private final KeyValueStore store;
    private WriteBatch batch = new WriteBatch();
    private long batchBytes;
    private BrokerName converted; // whose topics of format 1 are being collected; null when there are none
    private TopicSetBuilder convertedTopics;

    public FirstState(KeyValueStore store) {
        this.store = store;
    }

    /** Returns whether a row is a key-value item, a namespace or a setting, none of which describes a broker. */
    public static boolean isConfiguration(byte[] key) {
        RowKind kind = RowKeys.kindOf(key);
        return kind == RowKind.KV || kind == RowKind.NAMESPACE || kind == RowKind.SETTING;
    }

    /** Adds a row of another state, which may be of format 1. Rows must come in the order of their keys. */
    public void put(byte[] key, byte[] value) {
        if (RowKeys.kindOf(key) != RowKind.FORMAT_ONE_TOPIC) {
            write(key, value);
            return;
        }
        BrokerName broker = RowKeys.brokerTopic(key).broker();
        if (!broker.equals(converted)) {
            writeConvertedTopics();
            converted = broker;
            convertedTopics = new TopicSetBuilder();
        }
        convertedTopics.add(RowValues.formatOneTopic(key, value));
    }

    private void writeConvertedTopics() {
        if (converted != null) {
            for (PackedBucket packed : convertedTopics.build().packedBuckets()) {
                write(RowKeys.topics(converted, packed.bucket()), packed.toByteArray());
            }
            converted = null;
        }
    }

    private void write(byte[] key, byte[] value) {
        batch.put(key, value);
        batchBytes += key.length + value.length;
        if (batchBytes >= BATCH_BYTES_MAX) {
            flush();
        }
    }

    /** Stores the settings of a new cluster: the configured ones, and the initial values that are not the defaults. */
    public void putSettings(SortedMap<ClusterSetting, Boolean> configured) {
        for (ClusterSetting setting : ClusterSetting.values()) {
            boolean on = configured.getOrDefault(setting, setting.initialValue());
            if (configured.containsKey(setting) || on != setting.defaultValue()) {
                put(RowKeys.setting(setting), RowValues.ofSetting(on));
            }
        }
    }

    /** Adds all rows of another state, its applied point included. */
    public void putAll(Reads state) {
        state.scan(new byte[0], (key, value) -> {
            put(key, value);
            return true;
        });
    }

    /** Returns a machine that applies log entries to the rows added so far. */
    public StateMachine machine() {
        writeConvertedTopics();
        flush();
        return new StateMachine(store);
    }

    /**
     * Drops the write sessions and the records of unregistrations, whose indexes belong to the old history. It also
     * marks the failover groups as held, replaces the membership, recomputes the digest, and stores this index and term
     * as the applied point.
     *
     * <p>The feature level is at least {@link Membership#LOWEST_FEATURE_LEVEL}, and that of the rows. A recovery may
     * have replayed an entry that raises it, of which the recovery plan knew nothing.
     */
    public AppliedPoint finish(LogIndex index, Term term, Membership membership) {
        writeConvertedTopics();
        flush();
        int level = Math.max(
                Membership.LOWEST_FEATURE_LEVEL,
                Math.max(membership.featureLevel(), StateRows.membership(store).featureLevel()));
        put(
                RowKeys.membership(),
                RowValues.of(
                        new Membership(membership.revision(), level, membership.established(), membership.members())));
        FailoverRows.holdAll(store, batch);
        for (RowKind kind : List.of(RowKind.SESSION, RowKind.UNREGISTER)) {
            store.scan(RowKeys.table(kind), (key, value) -> {
                batch.delete(key);
                return true;
            });
        }
        flush();
        AppliedPoint point = new AppliedPoint(index, term, StateRows.recount(store));
        put(RowKeys.applied(), RowValues.of(point));
        flush();
        return point;
    }

    /** Writes the rows that were added so far into the store. */
    public void flush() {
        if (!batch.isEmpty()) {
            store.write(batch);
            batch = new WriteBatch();
            batchBytes = 0;
        }
    }
}
