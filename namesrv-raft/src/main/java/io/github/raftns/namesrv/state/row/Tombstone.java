package io.github.raftns.namesrv.state.row;

import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records that a topic was deleted from a broker name. A replica's report of the topic is ignored unless its data
 * version is newer than the one stored here, or the replica has none here. A registration that arrives after the
 * deletion's grace period has ended removes the tombstone; see {@link RegisterBroker#endedDeletions}.
 *
 * @param versions the data version of each replica when the topic was deleted; sorted, unmodifiable
 */
public record Tombstone(BrokerName broker, TopicName topic, LogIndex since, SortedMap<BrokerId, DataVersion> versions) {
    public Tombstone {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(topic, "topic");
        Objects.requireNonNull(since, "since");
        versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
    }

    /** Whether the topic had already been deleted at this index. */
    public boolean existedAt(LogIndex index) {
        return since.compareTo(index) <= 0;
    }

    /** Whether a report of this topic by this replica under this version is to be ignored. */
    public boolean covers(BrokerId replica, DataVersion reported) {
        DataVersion then = versions.get(replica);
        return then != null && !reported.isNewerThan(then);
    }
}
