package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.rpc.model.TopicName;

/**
 * Checks that a topic's absence from a registration deletes nothing: a topic stays as long as its broker has it, has
 * reported it and is registered. That holds also when the topics of a former process are dropped.
 */
final class TopicRetentionInvariant implements Invariant {
    private final GroundTruth truth;

    TopicRetentionInvariant(GroundTruth truth) {
        this.truth = truth;
    }

    @Override
    public void committed(CommittedEntry entry) {
        if (entry.command() instanceof DeleteTopic) {
            return;
        }
        for (GroupView group : entry.after().groups()) {
            GroupView before = entry.before().group(group.name());
            if (before != null && before.topicCount() > group.topicCount()) {
                group.replicas().values().forEach(replica -> look(entry, replica));
            }
        }
    }

    private void look(CommittedEntry entry, ReplicaRecord replica) {
        ReplicaRecord before = entry.before().replica(replica.key());
        if (!replica.key().id().isMaster() || before == null || !before.epoch().equals(replica.epoch())) {
            return;
        }
        SimulatedBroker broker = truth.owner(replica.identity());
        boolean reportedAll = replica.dataVersion().equals(broker.dataVersion());
        for (TopicName topic :
                reportedAll ? broker.has(replica.identity()).names() : broker.toldOf(replica.identity())) {
            boolean gone = entry.after().topic(replica.key().name(), topic) == null
                    && entry.before().topic(replica.key().name(), topic) != null;
            if (gone) {
                throw new Violation(
                        "absence deletes no topic",
                        replica.identity() + " has " + topic + ", which " + entry.command() + " removed");
            }
        }
    }
}
