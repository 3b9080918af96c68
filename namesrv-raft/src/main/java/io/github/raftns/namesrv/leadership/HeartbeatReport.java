package io.github.raftns.namesrv.leadership;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.List;
import java.util.Objects;

/**
 * What a follower heard of brokers since its last report. Ages, not times: clocks of nodes are never compared.
 *
 * @param from the reporting node
 * @param contacts unmodifiable; may be empty, a report is also how leader and follower know of each other
 * @param disconnects registrations whose last channel on this node was closed by its peer, and that the leader of this term
 *     has not been told of; unmodifiable. A hint (design D11)
 */
public record HeartbeatReport(NodeId from, List<Contact> contacts, List<Disconnected> disconnects) {
    public HeartbeatReport {
        Objects.requireNonNull(from, "from");
        contacts = List.copyOf(contacts);
        disconnects = List.copyOf(disconnects);
    }

    /**
     * A registration that has no channel on the reporting node any more.
     *
     * @param ageMillis how long before the report was sent the last one closed
     */
    public record Disconnected(BrokerKey broker, Epoch epoch, long ageMillis) {
        public Disconnected {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }
    }

    /** @param ageMillis how long before the report was sent the broker was last heard */
    public record Contact(BrokerKey broker, Epoch epoch, long ageMillis) {
        public Contact {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }
    }
}
