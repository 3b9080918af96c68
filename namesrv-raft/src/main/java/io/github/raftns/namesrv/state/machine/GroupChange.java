package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.SortedMap;

/**
 * Describes what one log entry did to one broker name, for {@link EventRules}.
 *
 * @param maskBefore null if there was none; likewise {@code maskAfter}
 * @param topicsPut those that were added or changed
 */
record GroupChange(
        BrokerName name,
        SortedMap<BrokerId, ReplicaRecord> replicasBefore,
        SortedMap<BrokerId, ReplicaRecord> replicasAfter,
        GroupRecord.Mask maskBefore,
        GroupRecord.Mask maskAfter,
        TopicSet topicsPut,
        TopicSet topicsRemoved) {}
