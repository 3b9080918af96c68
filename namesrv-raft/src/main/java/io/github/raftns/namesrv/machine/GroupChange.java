package io.github.raftns.namesrv.machine;

import io.github.raftns.namesrv.command.GroupRecord;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.RouteChange;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.SortedMap;

/**
 * Describes what one log entry did to one broker name, for {@link EventRules}.
 *
 * @param maskBefore null if there was none; likewise {@code maskAfter}
 * @param rows the changes of its member, topic and tombstone rows
 */
record GroupChange(
        BrokerName name,
        SortedMap<BrokerId, MemberRecord> membersBefore,
        SortedMap<BrokerId, MemberRecord> membersAfter,
        GroupRecord.Mask maskBefore,
        GroupRecord.Mask maskAfter,
        List<RouteChange> rows) {
    List<TopicName> topicsPut() {
        return rows.stream()
                .filter(RouteChange.TopicPut.class::isInstance)
                .map(row -> ((RouteChange.TopicPut) row).topic().name())
                .toList();
    }

    List<TopicName> topicsRemoved() {
        return rows.stream()
                .filter(RouteChange.TopicRemoved.class::isInstance)
                .map(row -> ((RouteChange.TopicRemoved) row).topic())
                .toList();
    }
}
