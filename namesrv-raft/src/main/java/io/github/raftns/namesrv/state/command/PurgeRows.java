package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.BrokerName;
import java.util.Objects;

/**
 * Removes rows that a broker name has left behind, unless they have changed since the leader saw them.
 *
 * @param revision the expected revision: the broker name's for tombstones, and the row's own for a failover group
 */
public record PurgeRows(BrokerName broker, Kind kind, long revision) implements Command {
    public enum Kind {
        /** The tombstones of a name without replicas. */
        TOMBSTONES,
        /** The row of a failover group without replicas. */
        FAILOVER_GROUP
    }

    public PurgeRows {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(kind, "kind");
    }
}
