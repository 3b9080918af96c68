package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.store.Reads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the changes that one log entry makes to the rows of one broker name. It keeps three invariants, whatever the
 * command:
 *
 * <ul>
 *   <li>the group's revision is this entry's index exactly when a row of the name changed;
 *   <li>the group's row exists exactly as long as there is a replica, a mask or a tombstone;
 *   <li>a write that leaves a row as it is does not count as a change.
 * </ul>
 *
 * <p>Owned by the apply thread for the length of one command; nothing is reported before {@link #close}.
 */
final class GroupEdit {
    private final RowOverlay rows;
    private final BrokerName name;
    private final GroupRecord before; // null when there was no row
    private final SortedMap<BrokerId, ReplicaRecord> replicasBefore;
    private final SortedMap<BrokerId, ReplicaRecord> replicas;
    private final List<RouteChange> changes = new ArrayList<>();
    private final StoredTopics topics;
    private ClusterName cluster;
    private GroupRecord.Mask mask;
    private boolean masterUnregistered;
    private boolean hasFormerTopics;
    private boolean followsMaster;

    GroupEdit(RowOverlay rows, BrokerName name) {
        this.rows = rows;
        this.name = name;
        this.before = readGroup(rows, name);
        this.replicasBefore = readReplicas(rows, name);
        this.replicas = new TreeMap<>(replicasBefore);
        this.topics = new StoredTopics(rows, name, changes, before == null);
        this.cluster = before == null ? null : before.cluster();
        this.mask = before == null ? null : before.mask();
        this.masterUnregistered = before != null && before.masterUnregistered();
        this.hasFormerTopics = before != null && before.hasFormerTopics();
        this.followsMaster = before != null && before.followsMaster();
    }

    boolean exists() {
        return before != null;
    }

    /** Returns the revision before this entry, or {@link LogIndex#NONE} if the group had no row. */
    LogIndex revision() {
        return before == null ? LogIndex.NONE : before.revision();
    }

    /** Returns the cluster as edited so far, or null for a new group that has none yet. */
    ClusterName cluster() {
        return cluster;
    }

    /** Returns the write mask as edited so far, or null. */
    GroupRecord.Mask mask() {
        return mask;
    }

    /** Returns the replicas as edited so far, by id; unmodifiable. */
    SortedMap<BrokerId, ReplicaRecord> replicas() {
        return Collections.unmodifiableSortedMap(replicas);
    }

    Optional<ReplicaRecord> replica(BrokerId id) {
        return Optional.ofNullable(replicas.get(id));
    }

    boolean hasLiveReplica() {
        return replicas.values().stream().anyMatch(replica -> !replica.isFenced());
    }

    /** Returns whether this is the smallest id among the replicas that are not fenced. */
    boolean isSmallestLive(BrokerId id) {
        return replicas.values().stream()
                .filter(replica -> !replica.isFenced())
                .findFirst()
                .filter(replica -> replica.key().id().equals(id))
                .isPresent();
    }

    Optional<ReplicaRecord> replicaAt(BrokerAddress address) {
        return replicas.values().stream()
                .filter(replica -> replica.address().equals(address))
                .findFirst();
    }

    /** Returns whether the group's row, or one of its replicas, names this cluster. */
    boolean isOf(ClusterName asked) {
        return asked.equals(cluster) || replicas.values().stream().anyMatch(replica -> asked.equals(replica.cluster()));
    }

    StoredTopics topics() {
        return topics;
    }

    private boolean hasTombstones() {
        return rows.any(RowKeys.rowsOf(RowKind.TOMBSTONE, name));
    }

    List<Tombstone> tombstones() {
        return firstTombstones(Integer.MAX_VALUE);
    }

    /** Returns the tombstones of these topics. It walks the tombstones or the topics, whichever are fewer. */
    List<Tombstone> tombstonesOf(TopicSet reported) {
        List<Tombstone> first = firstTombstones(reported.size() + 1);
        if (first.size() <= reported.size()) {
            return first.stream()
                    .filter(tombstone -> reported.contains(tombstone.topic()))
                    .toList();
        }
        return reported.stream()
                .flatMap(topic -> tombstone(topic.name()).stream())
                .toList();
    }

    private Optional<Tombstone> tombstone(TopicName topic) {
        byte[] key = RowKeys.tombstone(name, topic);
        return Optional.ofNullable(rows.get(key)).map(value -> RowValues.tombstone(key, value));
    }

    private List<Tombstone> firstTombstones(int countMax) {
        List<Tombstone> first = new ArrayList<>();
        rows.scan(RowKeys.rowsOf(RowKind.TOMBSTONE, name), (key, value) -> {
            first.add(RowValues.tombstone(key, value));
            return first.size() < countMax;
        });
        return first;
    }

    void put(ReplicaRecord replica) {
        write(new RouteChange.ReplicaPut(replica));
        replicas.put(replica.key().id(), replica);
    }

    void removeReplica(BrokerId id) {
        write(new RouteChange.ReplicaRemoved(new BrokerKey(name, id)));
        replicas.remove(id);
    }

    void put(Tombstone tombstone) {
        write(new RouteChange.TombstonePut(tombstone));
    }

    void removeTombstone(TopicName topic) {
        write(new RouteChange.TombstoneRemoved(name, topic));
    }

    void removeAllTombstones() {
        tombstones().forEach(tombstone -> removeTombstone(tombstone.topic()));
    }

    boolean hasFormerTopics() {
        return hasFormerTopics;
    }

    void setHasFormerTopics(boolean has) {
        hasFormerTopics = has;
    }

    boolean followsMaster() {
        return followsMaster;
    }

    void followMaster() {
        followsMaster = true;
    }

    void setMasterUnregistered(boolean unregistered) {
        masterUnregistered = unregistered;
    }

    void setCluster(ClusterName newCluster) {
        cluster = newCluster;
    }

    /** @param newMask null for none */
    void setMask(GroupRecord.Mask newMask) {
        mask = newMask;
    }

    /** Removes the mask unless it is a drain. */
    void endWipe() {
        if (mask != null && !mask.drained()) {
            mask = null;
        }
    }

    GroupChange change() {
        return new GroupChange(
                name,
                replicasBefore,
                replicas,
                before == null ? null : before.mask(),
                mask,
                topics.topicsPut(),
                topics.topicsRemoved());
    }

    /** Writes or removes the group's row, and adds all changes of this broker name to {@code target}. */
    void close(LogIndex index, List<RouteChange> target) {
        if (!replicas.isEmpty() || mask != null || hasTombstones()) {
            if (!changes.isEmpty() || !isAsBefore()) {
                RouteChange put = new RouteChange.GroupPut(row(index));
                apply(put);
                target.add(put);
            }
            target.addAll(changes);
        } else {
            target.addAll(changes);
            RouteChange removed = new RouteChange.GroupRemoved(name);
            if (apply(removed)) {
                target.add(removed);
            }
        }
    }

    private boolean isAsBefore() {
        return before != null && before.equals(row(before.revision()));
    }

    private GroupRecord row(LogIndex revision) {
        return new GroupRecord(name, cluster, revision, mask, masterUnregistered, hasFormerTopics, followsMaster);
    }

    private void write(RouteChange change) {
        if (apply(change)) {
            changes.add(change);
        }
    }

    private boolean apply(RouteChange change) {
        RowChange.Row row = RowChange.row(change);
        return row.value() == null ? rows.remove(row.key()) : rows.put(row.key(), row.value());
    }

    private static GroupRecord readGroup(Reads rows, BrokerName name) {
        byte[] key = RowKeys.group(name);
        byte[] value = rows.get(key);
        return value == null ? null : RowValues.group(key, value);
    }

    private static SortedMap<BrokerId, ReplicaRecord> readReplicas(Reads rows, BrokerName name) {
        SortedMap<BrokerId, ReplicaRecord> replicas = new TreeMap<>();
        rows.scan(RowKeys.rowsOf(RowKind.REPLICA, name), (key, value) -> {
            ReplicaRecord replica = RowValues.replica(key, value);
            replicas.put(replica.key().id(), replica);
            return true;
        });
        return replicas;
    }
}
