package io.github.raftns.namesrv.replication.leadership;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.List;
import java.util.Objects;

/**
 * Carries to the leader the heartbeats and disconnects that a follower has seen since its last report. It holds ages
 * and not times, because clocks of different nodes are never compared.
 *
 * @param from the reporting node
 * @param contacts unmodifiable; may be empty, since a report also shows that leader and follower are in contact
 * @param disconnects brokers that closed their last channel to this node and have not been reported in this term;
 *     unmodifiable. Only a hint: the leader checks before it removes a broker
 */
public record HeartbeatReport(NodeId from, List<Contact> contacts, List<Disconnected> disconnects) {
    public HeartbeatReport {
        Objects.requireNonNull(from, "from");
        contacts = List.copyOf(contacts);
        disconnects = List.copyOf(disconnects);
    }

    /**
     * Describes a registration whose last channel to the reporting node has closed.
     *
     * @param ageMillis how long before the report was sent the channel closed
     * @param periodMillis the interval between the broker's requests, as the node has observed it; 0 if unknown
     * @param counts false if the close is no evidence that the broker died, because the node may have caused it
     */
    public record Disconnected(BrokerKey broker, Epoch epoch, long ageMillis, long periodMillis, boolean counts) {
        public Disconnected {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }
    }

    /** @param ageMillis how long before the report was sent the broker's last heartbeat arrived */
    public record Contact(BrokerKey broker, Epoch epoch, long ageMillis) {
        public Contact {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }
    }
}
