package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies the commands that add a topic to broker names ({@code PutTopic}) and drop topics that a broker no longer
 * reports ({@code DropTopics}). Called by {@link CommandApplier}; stateless.
 */
final class TopicPlacement {
    private TopicPlacement() {}

    /** Puts the topic. The outcome counts the broker names, including those that already had it. */
    static Outcome put(Entry entry, PutTopic command) {
        List<GroupEdit> groups = new ArrayList<>();
        for (BrokerName name : command.queues().keySet()) {
            GroupEdit group = entry.edit(name);
            if (!group.hasLiveReplica()) {
                return Entry.refused(Refusal.UNKNOWN_BROKER, "no broker named " + name + " is registered");
            }
            groups.add(group);
        }
        int next = 0;
        for (BrokerName name : command.queues().keySet()) {
            GroupEdit group = groups.get(next++);
            group.topics().put(command.on(name, group.topics().get(command.topic())));
            group.removeTombstone(command.topic());
            entry.close(group);
        }
        return entry.applied(command.queues().size());
    }

    /** Drops the topics and counts them. It drops none if no condition of {@link DropTopics} holds any more. */
    static Outcome drop(Entry entry, DropTopics command) {
        GroupEdit group = entry.edit(command.broker().name());
        if (!group.followsMaster()
                && !group.hasFormerTopics()
                && !SettingRows.isOn(entry.rows(), ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION)) {
            return entry.applied(0);
        }
        Optional<ReplicaRecord> replica = group.replica(command.broker().id());
        Base found = new Base(replica.map(ReplicaRecord::epoch).orElse(Epoch.NONE), group.revision());
        if (!command.base().equals(found)) {
            return BrokerRegistry.baseMoved(command.broker(), command.base(), found);
        }
        if (replica.isEmpty()) {
            return Entry.refused(Refusal.UNKNOWN_BROKER, "there is no " + command.broker());
        }
        int dropped = group.topics().remove(command.topics());
        if (command.complete()) {
            group.setHasFormerTopics(false);
        }
        entry.close(group);
        return entry.applied(dropped);
    }
}
