package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.time.Duration;
import java.util.SortedMap;
import org.pcollections.PSortedMap;

/** Holds one broker name with its master and slaves, as of one view. Immutable; any thread. */
public final class GroupView {
    private static final Duration OLD_WIPE = Duration.ofHours(1);

    private final GroupRecord row;
    private final SortedMap<BrokerId, ReplicaRecord> replicas;
    private final TopicSet topics;
    private final PSortedMap<TopicName, Tombstone> tombstones;
    private final LogIndex oldestTombstone; // null when there is none
    private final BrokerGroupSummary summary;
    private final BrokerGroupSummary listed;

    GroupView(
            GroupRecord row,
            SortedMap<BrokerId, ReplicaRecord> replicas,
            TopicSet topics,
            PSortedMap<TopicName, Tombstone> tombstones,
            LogIndex oldestTombstone,
            BrokerGroupSummary summary,
            BrokerGroupSummary listed) {
        this.row = row;
        this.replicas = replicas;
        this.topics = topics;
        this.tombstones = tombstones;
        this.oldestTombstone = oldestTombstone;
        this.summary = summary;
        this.listed = listed;
    }

    public BrokerName name() {
        return row.name();
    }

    public GroupRecord row() {
        return row;
    }

    /** Returns the replicas by id, fenced ones too; unmodifiable. A name with only tombstones or a mask has none. */
    public SortedMap<BrokerId, ReplicaRecord> replicas() {
        return replicas;
    }

    /** The replica that registered with this address, fenced or not; null when there is none. */
    public ReplicaRecord replicaByAddress(BrokerAddress address) {
        for (ReplicaRecord replica : replicas.values()) {
            if (replica.address().equals(address)) {
                return replica;
            }
        }
        return null;
    }

    /** Returns the topics that this name has reported and that were not deleted since. */
    public TopicSet topics() {
        return topics;
    }

    public int topicCount() {
        return topics.size();
    }

    public int tombstoneCount() {
        return tombstones.size();
    }

    /** Whether a topic that was deleted at or before this index still has its tombstone. */
    public boolean hasTombstoneUpTo(LogIndex index) {
        return oldestTombstone != null && oldestTombstone.compareTo(index) <= 0;
    }

    /**
     * Whether this broker's topics would count for the name once it has registered. The master's do. So do those of the
     * slave with the smallest id that {@linkplain ReplicaRecord#keepsItsRole keeps its role}, unless its release
     * predates acting masters.
     */
    public boolean takesTopicsFrom(BrokerIdentity broker, ActingMaster actingMaster) {
        if (broker.id().isMaster()) {
            return true;
        }
        return actingMaster != ActingMaster.UNSAID
                && replicas.values().stream()
                        .filter(ReplicaRecord::keepsItsRole)
                        .filter(replica -> !replica.address().equals(broker.address()))
                        .noneMatch(replica -> replica.key().id().compareTo(broker.id()) < 0);
    }

    /** Returns whether the group's row, or one of its replicas, names this cluster. */
    public boolean isOf(ClusterName cluster) {
        return row.cluster().equals(cluster)
                || replicas.values().stream()
                        .anyMatch(replica -> replica.cluster().equals(cluster));
    }

    /** Whether the group has a replica that is not fenced. */
    public boolean hasLiveReplica() {
        return summary != null;
    }

    /**
     * Returns the live replica that routes show as the master, or null. After an election it may still be registered
     * under a slave's id.
     */
    public ReplicaRecord routedMaster() {
        return summary == null
                ? null
                : replicaByAddress(summary.group().addresses().get(BrokerId.MASTER));
    }

    /** Returns the merely silent replica that routes show as the master, or null. */
    public ReplicaRecord silentMaster() {
        return listed != null && listed.masterSilent()
                ? replicaByAddress(listed.group().addresses().get(BrokerId.MASTER))
                : null;
    }

    /** Whether only slaves of the name are live. */
    public boolean lacksMaster() {
        return summary != null && !summary.group().hasMaster();
    }

    /** Whether it was wiped over an hour ago. A wipe is meant to last only until a restart. */
    public boolean hasOldWipe(long nowMillis) {
        return isWiped() && nowMillis - row.mask().sinceMillis() > OLD_WIPE.toMillis();
    }

    public boolean isMasked() {
        return row.mask() != null;
    }

    /** Whether it has a mask that a restart of its master would end. */
    public boolean isWiped() {
        return isMasked() && !row.mask().drained();
    }

    /** Returns {@code enableActingMaster} of the live replica with the lowest id; false if either is missing. */
    public boolean actingMaster() {
        return summary != null && summary.group().actingMaster();
    }

    /** The zone by which routes filter the name; null when it has none or is in no route. */
    public String zone() {
        return listed == null ? null : listed.group().zone();
    }

    /** Returns the {@link RowWeight} of the group's row, its replicas and its topics. */
    long weightBytes() {
        long weight = RowWeight.of(row) + RowWeight.of(row.name(), topics);
        for (ReplicaRecord replica : replicas.values()) {
            weight += RowWeight.of(replica);
        }
        return weight;
    }

    /** Returns the live replicas, or null if there are none. */
    BrokerGroupSummary summary() {
        return summary;
    }

    /**
     * Returns what routes, cluster information and the group's own brokers are shown, or null if they omit the name.
     * That is the {@link #summary} and, without a live master, the merely silent replicas that
     * {@linkplain ReplicaRecord#keepsItsRole keep their roles}, except a master that an election has replaced. If no
     * replica is live, it has all merely silent slaves. A queue must not vanish from a route, because consumers then
     * lose their offsets in it.
     */
    BrokerGroupSummary listed() {
        return listed;
    }

    PSortedMap<TopicName, Tombstone> tombstones() {
        return tombstones;
    }

    LogIndex oldestTombstone() {
        return oldestTombstone;
    }
}
