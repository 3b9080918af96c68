package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.UnregisterRecord;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.TopicName;
import java.util.function.Function;

/**
 * Encodes and decodes the keys of the state's rows.
 *
 * <pre>
 * a                              the applied point
 * c                              the cluster's membership
 * e number                       event
 * r                              the range of the stored events
 * d number                       names of the topics that left with the broker of that event
 * f broker-name                  failover group
 * g broker-name                  group
 * m broker-name. id              replica
 * p broker-name. bucket          topics
 * t broker-name. topic           topic, only in format 1
 * x broker-name. topic           tombstone
 * n namespace                    key-value namespace
 * k namespace. key               key-value item
 * s number                       setting of the cluster
 * u slot                         unregistrations of the brokers in a slot
 * w number                       session of a writer
 * </pre>
 *
 * <p>A dot is the end of a closed name (see {@link KeyBytes}). The rows of one kind and broker name are adjacent.
 */
final class RowKeys {
    private RowKeys() {}

    static byte[] table(RowKind kind) {
        return KeyBytes.of(kind).toByteArray();
    }

    static byte[] applied() {
        return table(RowKind.APPLIED);
    }

    static byte[] membership() {
        return table(RowKind.MEMBERSHIP);
    }

    static byte[] event(long sequence) {
        return KeyBytes.of(RowKind.EVENT).number(sequence).toByteArray();
    }

    static byte[] eventRange() {
        return table(RowKind.EVENT_RANGE);
    }

    static byte[] departedTopics(long sequence) {
        return KeyBytes.of(RowKind.DEPARTED_TOPICS).number(sequence).toByteArray();
    }

    static byte[] group(BrokerName name) {
        return KeyBytes.of(RowKind.GROUP).open(name.value()).toByteArray();
    }

    static byte[] failoverGroup(BrokerName name) {
        return KeyBytes.of(RowKind.FAILOVER_GROUP).open(name.value()).toByteArray();
    }

    static byte[] replica(BrokerKey key) {
        return KeyBytes.of(RowKind.REPLICA)
                .closed(key.name().value())
                .number(key.id().value())
                .toByteArray();
    }

    static byte[] topics(BrokerName broker, int bucket) {
        return KeyBytes.of(RowKind.TOPICS).closed(broker.value()).number(bucket).toByteArray();
    }

    static byte[] tombstone(BrokerName broker, TopicName topic) {
        return KeyBytes.of(RowKind.TOMBSTONE)
                .closed(broker.value())
                .open(topic.value())
                .toByteArray();
    }

    static byte[] namespace(KvNamespace namespace) {
        return KeyBytes.of(RowKind.NAMESPACE).open(namespace.value()).toByteArray();
    }

    static byte[] kv(KvKey item) {
        return KeyBytes.of(RowKind.KV)
                .closed(item.namespace().value())
                .open(item.key())
                .toByteArray();
    }

    static byte[] setting(ClusterSetting setting) {
        return KeyBytes.of(RowKind.SETTING).number(setting.number()).toByteArray();
    }

    static byte[] unregister(int slot) {
        return KeyBytes.of(RowKind.UNREGISTER).number(slot).toByteArray();
    }

    static byte[] session(SessionId session) {
        return KeyBytes.of(RowKind.SESSION).number(session.index()).toByteArray();
    }

    /** Returns the key prefix of a broker name's rows of one kind. The kind's keys must begin with a closed name. */
    static byte[] rowsOf(RowKind kind, BrokerName name) {
        return KeyBytes.of(kind).closed(name.value()).toByteArray();
    }

    static RowKind kindOf(byte[] key) {
        if (key.length == 0) {
            throw new StateFault("a row has an empty key");
        }
        return RowKind.of(key[0]);
    }

    static BrokerName groupName(byte[] key) {
        return read(key, reader -> new BrokerName(reader.open()));
    }

    static BrokerKey replicaKey(byte[] key) {
        return read(key, reader -> {
            BrokerKey replica = new BrokerKey(new BrokerName(reader.closed()), new BrokerId(reader.number()));
            reader.end();
            return replica;
        });
    }

    static BrokerBucket brokerBucket(byte[] key) {
        return read(key, reader -> {
            BrokerName broker = new BrokerName(reader.closed());
            long bucket = reader.number();
            reader.end();
            if (bucket < 0 || bucket >= PackedBucket.BUCKETS) {
                throw new IllegalArgumentException("there is no bucket " + bucket);
            }
            return new BrokerBucket(broker, (int) bucket);
        });
    }

    /** Reads the key of a tombstone, or of a topic of format 1. */
    static BrokerTopic brokerTopic(byte[] key) {
        return read(key, reader -> new BrokerTopic(new BrokerName(reader.closed()), new TopicName(reader.open())));
    }

    static KvNamespace namespace(byte[] key) {
        return read(key, reader -> new KvNamespace(reader.open()));
    }

    static KvKey kvKey(byte[] key) {
        return read(key, reader -> new KvKey(new KvNamespace(reader.closed()), reader.open()));
    }

    static ClusterSetting setting(byte[] key) {
        return read(key, reader -> {
            ClusterSetting setting = ClusterSetting.of(reader.number());
            reader.end();
            return setting;
        });
    }

    static int slot(byte[] key) {
        return read(key, reader -> {
            long slot = reader.number();
            reader.end();
            if (slot < 0 || slot >= UnregisterRecord.SLOTS) {
                throw new IllegalArgumentException("there is no slot " + slot);
            }
            return (int) slot;
        });
    }

    static SessionId session(byte[] key) {
        return read(key, reader -> {
            SessionId session = new SessionId(reader.number());
            reader.end();
            return session;
        });
    }

    /** @throws StateFault when the key holds a name or number that is not valid */
    private static <N> N read(byte[] key, Function<KeyBytes.Reader, N> reading) {
        try {
            return reading.apply(new KeyBytes.Reader(key));
        } catch (IllegalArgumentException impossible) {
            throw new StateFault("a row's key is not readable: " + impossible.getMessage(), impossible);
        }
    }

    /** Returns the key in readable form, such as {@code tombstone/broker-a/TopicTest}. */
    static String text(byte[] key) {
        RowKind kind = kindOf(key);
        return switch (kind) {
            case APPLIED, MEMBERSHIP, EVENT_RANGE -> kind.title();
            case EVENT, DEPARTED_TOPICS -> kind.title() + "/" + read(key, KeyBytes.Reader::number);
            case GROUP, FAILOVER_GROUP -> kind.title() + "/" + groupName(key);
            case REPLICA -> kind.title() + "/" + replicaKey(key);
            case TOPICS -> kind.title() + "/" + brokerBucket(key);
            case FORMAT_ONE_TOPIC, TOMBSTONE -> kind.title() + "/" + brokerTopic(key);
            case NAMESPACE -> kind.title() + "/" + namespace(key);
            case KV -> kind.title() + "/" + kvKey(key);
            case SETTING -> kind.title() + "/" + setting(key).key();
            case UNREGISTER -> kind.title() + "/" + slot(key);
            case SESSION -> kind.title() + "/" + session(key);
        };
    }

    record BrokerBucket(BrokerName broker, int bucket) {
        @Override
        public String toString() {
            return broker + "/" + bucket;
        }
    }

    /** The decoded key of a tombstone, or of a topic of format 1. */
    record BrokerTopic(BrokerName broker, TopicName topic) {
        @Override
        public String toString() {
            return broker + "/" + topic;
        }
    }
}
