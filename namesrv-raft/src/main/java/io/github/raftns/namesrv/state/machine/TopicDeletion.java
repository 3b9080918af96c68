package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.DataVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Applies the command that deletes a topic from all broker names, or from those of one cluster. It leaves a tombstone
 * with each replica's data version, so that a repeated old registration does not bring the topic back. It reads one
 * bucket of each broker name. Called by {@link CommandApplier}; stateless.
 */
final class TopicDeletion {
    private TopicDeletion() {}

    /** Deletes the topic. The outcome counts the broker names that lost it. */
    static Outcome delete(Entry entry, DeleteTopic command) {
        long touched = 0;
        for (BrokerName name : namesWith(entry, command)) {
            GroupEdit group = entry.edit(name);
            if (command.cluster() != null && !group.isOf(command.cluster())) {
                continue;
            }
            group.topics().remove(List.of(command.topic()));
            group.put(new Tombstone(name, command.topic(), entry.index(), replicaVersions(group)));
            entry.close(group);
            touched++;
        }
        if (touched == 0 && command.lostWith() != null) {
            entry.close(entry.edit(command.lostWith())); // changes no row, and gives the event its broker name
        }
        return entry.applied(touched);
    }

    private static List<BrokerName> namesWith(Entry entry, DeleteTopic command) {
        List<BrokerName> names = new ArrayList<>();
        entry.rows().scan(RowKeys.table(RowKind.GROUP), (key, value) -> {
            BrokerName name = RowKeys.groupName(key);
            if (StoredTopics.has(entry.rows(), name, command.topic())) {
                names.add(name);
            }
            return true;
        });
        return names;
    }

    private static SortedMap<BrokerId, DataVersion> replicaVersions(GroupEdit group) {
        SortedMap<BrokerId, DataVersion> judged = new TreeMap<>();
        group.replicas().forEach((id, replica) -> judged.put(id, replica.dataVersion()));
        return judged;
    }
}
