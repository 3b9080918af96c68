package io.github.raftns.namesrv.machine;

import io.github.raftns.namesrv.command.Tombstone;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import java.util.Optional;

/**
 * Stores the topics of a registration, if its broker is the member that publishes them for the group. It never removes
 * a topic for being absent, since a registration may carry only a part of the table. Called by {@link BrokerRegistry};
 * stateless.
 */
final class TopicReports {
    private TopicReports() {}

    /** Stores the topics of a member that has just been put into its group. */
    static void store(GroupEdit group, Registration registration, LogIndex endedDeletions) {
        BrokerId member = registration.broker().id();
        if (!publishes(group, member, registration.actingMaster())) {
            return;
        }
        if (!endedDeletions.equals(LogIndex.NONE)) {
            group.removeTombstonesUpTo(endedDeletions);
        }
        boolean tombstones = group.hasTombstones(); // spares a read a topic in the usual case
        boolean topics = group.exists(); // the same when a name comes for the first time: no row is without its group
        for (ReportedTopic topic : registration.table().topics()) {
            Optional<Tombstone> tombstone = tombstones ? group.tombstone(topic.name()) : Optional.empty();
            if (tombstone.isPresent()) {
                if (tombstone.get().covers(member, registration.table().version())) {
                    continue;
                }
                group.removeTombstone(topic.name());
            }
            group.report(topic, topics);
        }
    }

    /**
     * The master; or, unless it is older than acting masters, the slave with the smallest live id of a group without a
     * live master.
     */
    private static boolean publishes(GroupEdit group, BrokerId member, ActingMaster actingMaster) {
        return member.isMaster() || (actingMaster != ActingMaster.UNSAID && group.isSmallestLive(member));
    }
}
