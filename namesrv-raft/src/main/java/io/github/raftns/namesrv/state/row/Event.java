package io.github.raftns.namesrv.state.row;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Records one change in the replicated history of changes. It holds facts and no sentences, so that a release can word
 * them differently and still write the same rows.
 *
 * @param sequence counts the events from 1, without gaps
 * @param index the log entry that made the change
 */
public record Event(long sequence, LogIndex index, Origin origin, Change change) {
    /** An event names at most this many topics. */
    public static final int TOPICS_NAMED_MAX = 16;

    public Event {
        Objects.requireNonNull(index, "index");
        Objects.requireNonNull(origin, "origin");
        Objects.requireNonNull(change, "change");
    }

    public EventKind kind() {
        return change.kind();
    }

    /**
     * Says what changed.
     *
     * @param brokers the broker names concerned, sorted; several only if an administrator changed a topic on several
     * @param replica the broker that registered, left or changed; null if the event is about no single broker
     * @param former the registration that {@code replica} replaced; null if there was none
     * @param topics those that were added, changed or removed
     * @param names the namespace and the key of a key-value item, {@code key=value} for each setting, the
     *     {@link Replicas} of a failover group, or the {@link #cluster} of a broker that left
     */
    public record Change(
            EventKind kind,
            List<BrokerName> brokers,
            Replica replica,
            Replica former,
            Topics topics,
            List<String> names) {
        public Change {
            Objects.requireNonNull(kind, "kind");
            Objects.requireNonNull(topics, "topics");
            brokers = brokers.stream().toList();
            names = names.stream().toList();
        }

        /** Returns this departure with the cluster of its broker. */
        public Change departedFrom(ClusterName cluster) {
            return new Change(kind, brokers, replica, former, topics, List.of(cluster.value()));
        }

        /** Returns the cluster of the broker that left. Departures below feature level 6 have none. */
        public Optional<ClusterName> cluster() {
            return kind.isDeparture() ? names.stream().findFirst().map(ClusterName::new) : Optional.empty();
        }
    }

    /** Describes a failover group after a change. It is stored as the change's names, in this order. */
    public record Replicas(String masterId, String masterAddress, String masterEpoch, String inSyncIds, String allIds) {
        public static Replicas of(Change change) {
            List<String> names = change.names();
            return new Replicas(names.get(0), names.get(1), names.get(2), names.get(3), names.get(4));
        }

        public List<String> asNames() {
            return List.of(masterId, masterAddress, masterEpoch, inSyncIds, allIds);
        }
    }

    /** Names one replica of a broker name. */
    public record Replica(BrokerId id, BrokerAddress address) {
        public static Replica of(ReplicaRecord replica) {
            return new Replica(replica.key().id(), replica.address());
        }
    }

    /**
     * Describes the topics of a change in a bounded space.
     *
     * @param named up to {@link #TOPICS_NAMED_MAX} of them, sorted
     * @param unnamed the hashes of the other topics, but only for a removal, after which the state no longer shows
     *     which broker name had them
     */
    public record Topics(int count, List<TopicName> named, TopicHashes unnamed) {
        public static final Topics NONE = new Topics(0, Collections.emptyList(), TopicHashes.EMPTY);

        public Topics {
            named = named.stream().toList();
            Objects.requireNonNull(unnamed, "unnamed");
        }

        /** Describes stored topics. It decodes only the named ones, as a new broker may bring tens of thousands. */
        public static Topics put(TopicSet topics) {
            List<TopicName> some = topics.stream()
                    .limit(TOPICS_NAMED_MAX)
                    .map(ReportedTopic::name)
                    .sorted()
                    .toList();
            return new Topics(topics.size(), some, TopicHashes.EMPTY);
        }

        public static Topics of(TopicName topic) {
            return new Topics(1, List.of(topic), TopicHashes.EMPTY);
        }

        /** Describes removed topics. It names the first ones by name, and hashes the others without sorting them. */
        public static Topics removed(TopicSet topics) {
            TreeSet<String> first = new TreeSet<>();
            int[] others = new int[Math.max(0, topics.size() - TOPICS_NAMED_MAX)];
            int hashed = 0;
            String last = null; // of the first ones, once they are complete
            for (PackedBucket packed : topics.packedBuckets()) {
                for (int index = 0; index < packed.size(); index++) {
                    if (last != null && packed.hasNameAfter(index, last)) {
                        others[hashed++] = TopicHashes.hash(packed, index);
                    } else if (first.add(packed.nameAt(index)) && first.size() > TOPICS_NAMED_MAX) {
                        others[hashed++] = TopicHashes.hash(first.pollLast());
                        last = first.last();
                    }
                }
            }
            return new Topics(topics.size(), first.stream().map(TopicName::new).toList(), TopicHashes.ofHashes(others));
        }

        /** Returns whether the topic is known to be among them. */
        public boolean contains(TopicName topic) {
            return named.contains(topic) || unnamed.contains(topic);
        }

        /** Returns whether there are topics that {@link #contains} does not know. */
        public boolean isIncomplete() {
            return count > named.size() && unnamed.size() == 0;
        }
    }
}
