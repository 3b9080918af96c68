package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the topics of a registration, if its broker is the replica that publishes them for the group. It never removes
 * a topic for being absent, since a registration may carry only a part of the table. Called by {@link BrokerRegistry};
 * stateless.
 */
final class TopicReports {
    /** Entries of a lower feature level must replay as they were applied. */
    private static final int SILENT_MASTER_KEEPS_TOPICS_FROM_LEVEL = 4;

    private TopicReports() {}

    /** Stores the topics of a replica that has just been put into its group. */
    static void store(Entry entry, GroupEdit group, Registration registration, LogIndex endedDeletions) {
        BrokerId replica = registration.broker().id();
        if (!publishes(group, replica, registration.actingMaster())
                || silentMasterKeepsTopics(entry, group, registration.actingMaster())) {
            return;
        }
        if (!endedDeletions.equals(LogIndex.NONE)) {
            group.tombstones().stream()
                    .filter(tombstone -> tombstone.existedAt(endedDeletions))
                    .forEach(tombstone -> group.removeTombstone(tombstone.topic()));
        }
        TopicTable table = registration.table();
        List<TopicName> stillDeleted = new ArrayList<>();
        for (Tombstone tombstone : group.tombstonesOf(table.topics())) {
            if (tombstone.covers(replica, table.version())) {
                stillDeleted.add(tombstone.topic());
            } else {
                group.removeTombstone(tombstone.topic());
            }
        }
        group.topics().put(table.topics().without(stillDeleted));
    }

    /**
     * Returns whether this replica's topics count for the group. The master's always do. A slave's do if it has the
     * smallest live id and is of RocketMQ 5.0 or later, which reports the acting-master flag.
     */
    private static boolean publishes(GroupEdit group, BrokerId replica, ActingMaster actingMaster) {
        return replica.isMaster() || (actingMaster != ActingMaster.UNSAID && group.isSmallestLive(replica));
    }

    /**
     * Returns whether a slave's topics are ignored because its master is merely silent. Released logs must replay as
     * they were applied, so the leader covers the other slaves, by leaving those topics out of the entry.
     */
    private static boolean silentMasterKeepsTopics(Entry entry, GroupEdit group, ActingMaster ofSlave) {
        return ofSlave != ActingMaster.ENABLED
                && group.replica(BrokerId.MASTER)
                        .filter(ReplicaRecord::isFencedForSilence)
                        .isPresent()
                && MembershipRows.read(entry.rows()).featureLevel() >= SILENT_MASTER_KEEPS_TOPICS_FROM_LEVEL;
    }
}
