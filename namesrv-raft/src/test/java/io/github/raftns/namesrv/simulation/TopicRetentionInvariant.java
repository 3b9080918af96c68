package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.MemberRecord;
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
                group.members().values().forEach(member -> look(entry, member));
            }
        }
    }

    private void look(CommittedEntry entry, MemberRecord member) {
        MemberRecord before = entry.before().member(member.key());
        if (!member.key().id().isMaster() || before == null || !before.epoch().equals(member.epoch())) {
            return;
        }
        SimulatedBroker broker = truth.owner(member.identity());
        boolean reportedAll = member.dataVersion().equals(broker.dataVersion());
        for (TopicName topic :
                reportedAll ? broker.holds(member.identity()).names() : broker.toldOf(member.identity())) {
            boolean gone = entry.after().topic(member.key().name(), topic) == null
                    && entry.before().topic(member.key().name(), topic) != null;
            if (gone) {
                throw new Violation(
                        "absence deletes no topic",
                        member.identity() + " has " + topic + ", which " + entry.command() + " removed");
            }
        }
    }
}
