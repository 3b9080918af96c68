package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicMapping;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.UnorderedTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Rows in few words. */
final class Rows {
    private Rows() {}

    static AppliedPoint at(long index) {
        return new AppliedPoint(new LogIndex(index), new Term(1), StateDigest.EMPTY);
    }

    static RouteChange group(String name) {
        return group(name, "CL", 1, false);
    }

    static RouteChange group(String name, String cluster, long revision, boolean masked) {
        return new RouteChange.GroupPut(new GroupRecord(
                new BrokerName(name),
                new ClusterName(cluster),
                new LogIndex(revision),
                masked ? new GroupRecord.Mask(new LogIndex(revision), 7, false) : null));
    }

    static ReplicaSketch replica(String name, long id, String address) {
        return new ReplicaSketch(name, id, address, "CL", ActingMaster.UNSAID, null, FilterServers.UNSAID);
    }

    static RouteChange replicaGone(String name, long id) {
        return new RouteChange.ReplicaRemoved(new BrokerKey(new BrokerName(name), new BrokerId(id)));
    }

    static RouteChange topic(String broker, String topic) {
        return topic(broker, topic, 4, 6);
    }

    static RouteChange topic(String broker, String topic, int queues, int permission) {
        return only(broker, report(topic, queues, permission, null));
    }

    static RouteChange flagged(String broker, String topic, int systemFlags) {
        TopicConfig config = new TopicConfig(new TopicName(topic), 4, 4, new Permission(6), systemFlags);
        return only(broker, new ReportedTopic(config, null));
    }

    static RouteChange order(String topic, String configuration) {
        return new RouteChange.KvPut(new KvKey(KvNamespace.ORDER_TOPIC_CONFIG, topic), new KvValue(configuration));
    }

    static RouteChange unordered(String pattern) {
        return new RouteChange.KvPut(new KvKey(UnorderedTopics.NAMESPACE, pattern), new KvValue(""));
    }

    static RouteChange unorderedGone(String pattern) {
        return new RouteChange.KvRemoved(new KvKey(UnorderedTopics.NAMESPACE, pattern));
    }

    static RouteChange orderGone(String topic) {
        return new RouteChange.KvRemoved(new KvKey(KvNamespace.ORDER_TOPIC_CONFIG, topic));
    }

    static RouteChange setting(ClusterSetting setting, boolean on) {
        return new RouteChange.SettingPut(setting, on);
    }

    static RouteChange staticTopic(String broker, String topic, String mapped, long epoch) {
        TopicMapping mapping = new TopicMapping(
                new TopicName(topic), new BrokerName(mapped), "__global__", 4, epoch, false, new TreeMap<>());
        return only(broker, report(topic, 4, 6, mapping));
    }

    static RouteChange topicGone(String broker, String topic) {
        return new RouteChange.TopicsReplaced(
                new BrokerName(broker), PackedBucket.bucketOf(new TopicName(topic)), PackedBucket.EMPTY);
    }

    /** Makes this the only topic of its bucket. */
    private static RouteChange only(String broker, ReportedTopic topic) {
        return topics(broker, TopicSet.of(topic)).get(0);
    }

    static List<RouteChange> topics(String broker, TopicSet topics) {
        return topics.packedBuckets().stream()
                .<RouteChange>map(
                        chunk -> new RouteChange.TopicsReplaced(new BrokerName(broker), chunk.bucket(), chunk))
                .toList();
    }

    static TopicSet numbered(String prefix, int count) {
        return TopicSet.of(IntStream.range(0, count)
                .mapToObj(number -> report(prefix + number, 4, 6, null))
                .toList());
    }

    static RouteChange tombstone(String broker, String topic, long since) {
        return new RouteChange.TombstonePut(
                new Tombstone(new BrokerName(broker), new TopicName(topic), new LogIndex(since), new TreeMap<>()));
    }

    static ReportedTopic report(String topic, int queues, int permission, TopicMapping mapping) {
        return new ReportedTopic(
                new TopicConfig(new TopicName(topic), queues, queues, new Permission(permission), 0), mapping);
    }

    static List<RouteChange> rows(RouteView view) {
        List<RouteChange> rows = new ArrayList<>();
        view.forEachRow(rows::add);
        return rows;
    }

    /** A view of the same rows that shares nothing with this one: no entry, no summary, no cached body. */
    static RouteView rebuilt(RouteView view) {
        RouteViewHolder views = new RouteViewHolder();
        views.reset(view.at(), view::forEachRow);
        return views.view();
    }

    record ReplicaSketch(
            String name,
            long id,
            String address,
            String cluster,
            ActingMaster actingMaster,
            String zone,
            FilterServers filterServers) {
        ReplicaSketch cluster(String other) {
            return new ReplicaSketch(name, id, address, other, actingMaster, zone, filterServers);
        }

        ReplicaSketch acting(ActingMaster other) {
            return new ReplicaSketch(name, id, address, cluster, other, zone, filterServers);
        }

        ReplicaSketch zone(String other) {
            return new ReplicaSketch(name, id, address, cluster, actingMaster, other, filterServers);
        }

        ReplicaSketch filters(String... servers) {
            return new ReplicaSketch(
                    name, id, address, cluster, actingMaster, zone, FilterServers.of(List.of(servers)));
        }

        RouteChange put() {
            return put(1);
        }

        RouteChange put(long version) {
            return put(new DataVersion(0, version, 0));
        }

        RouteChange put(DataVersion version) {
            return new RouteChange.ReplicaPut(new ReplicaRecord(
                    new BrokerKey(new BrokerName(name), new BrokerId(id)),
                    new ClusterName(cluster),
                    new BrokerAddress(address),
                    new Epoch(1),
                    version,
                    null,
                    0,
                    actingMaster,
                    zone,
                    filterServers,
                    0));
        }
    }
}
