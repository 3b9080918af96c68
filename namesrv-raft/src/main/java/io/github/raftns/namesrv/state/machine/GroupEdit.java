package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.GroupRecord;
import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.namesrv.state.command.RouteChange;
import io.github.raftns.namesrv.state.command.Tombstone;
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
 *   <li>the group's row exists exactly as long as there is a member, a mask or a tombstone;
 *   <li>a write that leaves a row as it is does not count as a change.
 * </ul>
 *
 * <p>Owned by the apply thread for the length of one command; nothing is reported before {@link #close}.
 */
final class GroupEdit {
    private final RowOverlay rows;
    private final BrokerName name;
    private final GroupRecord before; // null when there was no row
    private final SortedMap<BrokerId, MemberRecord> membersBefore;
    private final SortedMap<BrokerId, MemberRecord> members;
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
        this.membersBefore = readMembers(rows, name);
        this.members = new TreeMap<>(membersBefore);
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

    /** Of the row as the entry found it; {@link LogIndex#NONE} without one. */
    LogIndex revision() {
        return before == null ? LogIndex.NONE : before.revision();
    }

    /** Of the row as edited so far, null without one. */
    ClusterName cluster() {
        return cluster;
    }

    /** As edited so far, null without one. */
    GroupRecord.Mask mask() {
        return mask;
    }

    /** By id, as edited so far; not to be changed. */
    SortedMap<BrokerId, MemberRecord> members() {
        return Collections.unmodifiableSortedMap(members);
    }

    Optional<MemberRecord> member(BrokerId id) {
        return Optional.ofNullable(members.get(id));
    }

    boolean hasLiveMember() {
        return members.values().stream().anyMatch(member -> !member.isFenced());
    }

    /** Whether the member is in and no live one has a smaller id. */
    boolean isSmallestLive(BrokerId id) {
        return members.values().stream()
                .filter(member -> !member.isFenced())
                .findFirst()
                .filter(member -> member.key().id().equals(id))
                .isPresent();
    }

    Optional<MemberRecord> memberAt(BrokerAddress address) {
        return members.values().stream()
                .filter(member -> member.address().equals(address))
                .findFirst();
    }

    /** Whether the name is part of a cluster: by its own record or by that of a member. */
    boolean isOf(ClusterName asked) {
        return asked.equals(cluster) || members.values().stream().anyMatch(member -> asked.equals(member.cluster()));
    }

    StoredTopics topics() {
        return topics;
    }

    private boolean hasTombstones() {
        return rows.any(RowKeys.rowsOf(Table.TOMBSTONE, name));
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
        rows.scan(RowKeys.rowsOf(Table.TOMBSTONE, name), (key, value) -> {
            first.add(RowValues.tombstone(key, value));
            return first.size() < countMax;
        });
        return first;
    }

    void put(MemberRecord member) {
        write(new RouteChange.MemberPut(member));
        members.put(member.key().id(), member);
    }

    void removeMember(BrokerId id) {
        write(new RouteChange.MemberRemoved(new BrokerKey(name, id)));
        members.remove(id);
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
                membersBefore,
                members,
                before == null ? null : before.mask(),
                mask,
                topics.topicsPut(),
                topics.topicsRemoved());
    }

    /** Writes the group's row and hands the entry's changes of this name over. */
    void close(LogIndex index, List<RouteChange> target) {
        if (!members.isEmpty() || mask != null || hasTombstones()) {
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

    private static SortedMap<BrokerId, MemberRecord> readMembers(Reads rows, BrokerName name) {
        SortedMap<BrokerId, MemberRecord> members = new TreeMap<>();
        rows.scan(RowKeys.rowsOf(Table.MEMBER, name), (key, value) -> {
            MemberRecord member = RowValues.member(key, value);
            members.put(member.key().id(), member);
            return true;
        });
        return members;
    }
}
