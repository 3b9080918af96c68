package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Applies a batch's changes to one broker name, in whatever order the rows come, and builds its next {@link GroupView}.
 * Owned by its {@link ViewEdit}.
 */
final class GroupViewEdit {
    private final BrokerName name;
    private final GroupView before;
    private final TreeMap<BrokerId, ReplicaRecord> replicas = new TreeMap<>();
    private final Map<Integer, PackedBucket> replacedBuckets = new HashMap<>();
    private final TopicSet topicsBefore;
    private GroupRecord row;
    private PSortedMap<TopicName, Tombstone> tombstones = TreePMap.empty();
    private LogIndex oldestTombstone; // null when there is none
    private boolean oldestTombstoneRemoved;

    /** @param before null when the view has no such group */
    GroupViewEdit(BrokerName name, GroupView before) {
        this.name = before == null ? name : before.name();
        this.before = before;
        this.topicsBefore = before == null ? TopicSet.EMPTY : before.topics();
        if (before != null) {
            row = before.row();
            replicas.putAll(before.replicas());
            tombstones = before.tombstones();
            oldestTombstone = before.oldestTombstone();
        }
    }

    /** The one instance of this name that all rows of the view share. */
    BrokerName name() {
        return name;
    }

    void putRow(GroupRecord changed) {
        row = changed;
    }

    void removeRow() {
        row = null;
    }

    void putReplica(ReplicaRecord replica) {
        replicas.put(replica.key().id(), replica);
    }

    void removeReplica(BrokerId id) {
        replicas.remove(id);
    }

    PackedBucket packed(int bucket) {
        return replacedBuckets.getOrDefault(bucket, topicsBefore.packed(bucket));
    }

    void replaceBucket(int bucket, PackedBucket packed) {
        replacedBuckets.put(bucket, packed);
    }

    /** Adds the first tombstone of its topic; {@link #removeTombstone} must have removed any other. */
    void addTombstone(Tombstone added) {
        tombstones = tombstones.plus(added.topic(), added);
        noteAge(added);
    }

    /** Returns the tombstone that the topic had, or null. */
    Tombstone removeTombstone(TopicName topic) {
        Tombstone removed = tombstones.get(topic);
        if (removed != null) {
            tombstones = tombstones.minus(topic);
            oldestTombstoneRemoved |= removed.since().equals(oldestTombstone);
        }
        return removed;
    }

    private void noteAge(Tombstone tombstone) {
        if (oldestTombstone == null || tombstone.since().compareTo(oldestTombstone) < 0) {
            oldestTombstone = tombstone.since();
        }
    }

    GroupView before() {
        return before;
    }

    /**
     * The group after the batch, null when it is gone.
     *
     * @throws IllegalStateException when the broker name has rows but no group row, which means that the batch holds
     *     only a part of an entry's changes
     */
    GroupView freeze(FailoverGroup failover) {
        TopicSet topics = replacedBuckets.isEmpty()
                ? topicsBefore
                : TopicSet.ofPacked(Stream.concat(
                                topicsBefore.packedBuckets().stream()
                                        .filter(packed -> !replacedBuckets.containsKey(packed.bucket())),
                                replacedBuckets.values().stream())
                        .toList());
        if (row == null) {
            if (!replicas.isEmpty() || !topics.isEmpty() || !tombstones.isEmpty()) {
                throw new IllegalStateException("broker name " + name + " has no group row but " + replicas.size()
                        + " members, " + topics.size() + " topics, " + tombstones.size() + " tombstones");
            }
            return null;
        }
        if (oldestTombstoneRemoved) {
            oldestTombstone = null;
            tombstones.values().forEach(this::noteAge);
        }
        SortedMap<BrokerId, ReplicaRecord> frozen = Collections.unmodifiableSortedMap(replicas);
        SortedMap<BrokerId, ReplicaRecord> shown = liveReplicas(failover.routedMaster());
        BrokerGroupSummary summary = summarize(shown, before == null ? null : before.summary());
        if (summary == null || !summary.group().hasMaster()) {
            addSilentReplicas(shown, failover);
        }
        BrokerGroupSummary listed = summarize(shown, before == null ? null : before.listed());
        return new GroupView(row, frozen, topics, tombstones, oldestTombstone, summary, listed);
    }

    /** Adds the merely silent master, and the merely silent slaves that may act for it, or all if none is live. */
    private void addSilentReplicas(SortedMap<BrokerId, ReplicaRecord> shown, FailoverGroup failover) {
        boolean noneIsLive = shown.isEmpty();
        replicas.forEach((id, replica) -> {
            if (!id.isMaster() && replica.isFencedForSilence() && (noneIsLive || replica.keepsItsRole())) {
                shown.putIfAbsent(id, replica);
            }
        });
        latestMaster(failover).filter(ReplicaRecord::isFencedForSilence).ifPresent(master -> {
            shown.values().remove(master); // an elected master may still be registered under a slave's id
            shown.put(BrokerId.MASTER, master);
        });
    }

    /** Returns the replicas that are not fenced, by the ids that replies show. */
    private SortedMap<BrokerId, ReplicaRecord> liveReplicas(Optional<FailoverGroup.Master> elected) {
        TreeMap<BrokerId, ReplicaRecord> live = new TreeMap<>(replicas);
        live.values().removeIf(ReplicaRecord::isFenced);
        elected.filter(master -> !live.isEmpty() && live.values().stream().noneMatch(master::isOlderThan))
                .ifPresent(master -> showAsMaster(master, live));
        return live;
    }

    /** Returns the former instance if it is equal, so that the bodies encoded from it stay cached. */
    private BrokerGroupSummary summarize(SortedMap<BrokerId, ReplicaRecord> shown, BrokerGroupSummary former) {
        if (shown.isEmpty()) {
            return null;
        }
        BrokerGroupSummary fresh = BrokerGroupSummary.of(row, shown);
        return fresh.equals(former) ? former : fresh;
    }

    /**
     * Returns the master, fenced or not, unless an election may have deposed it. The state version of a replica shows
     * the latest election that it knows, also one by DLedger or by stock's controller.
     */
    private Optional<ReplicaRecord> latestMaster(FailoverGroup failover) {
        Optional<FailoverGroup.Master> elected = failover.routedMaster()
                .filter(master -> replicas.values().stream().noneMatch(master::isOlderThan));
        if (elected.isPresent()) {
            return replicas.values().stream()
                    .filter(elected.get()::isRegisteredAs)
                    .findFirst();
        }
        return Optional.ofNullable(replicas.get(BrokerId.MASTER))
                .filter(master -> !failover.exists() || failover.masterAddress().equals(Optional.of(master.address())))
                .filter(master -> replicas.values().stream()
                        .noneMatch(other -> other.dataVersion().stateVersion()
                                > master.dataVersion().stateVersion()));
    }

    /**
     * Routes follow the latest election without waiting for the brokers to register their new ids. Another broker that
     * still claims id 0 is hidden. If it is the only one, it shows as a slave, so that its topics keep a route.
     */
    private static void showAsMaster(FailoverGroup.Master elected, SortedMap<BrokerId, ReplicaRecord> live) {
        Optional<ReplicaRecord> master =
                live.values().stream().filter(elected::isRegisteredAs).findFirst();
        ReplicaRecord claimant = live.remove(BrokerId.MASTER);
        master.ifPresent(replica -> {
            live.remove(replica.key().id());
            live.put(BrokerId.MASTER, replica);
        });
        if (live.isEmpty()) {
            live.put(new BrokerId(1), claimant);
        }
    }
}
