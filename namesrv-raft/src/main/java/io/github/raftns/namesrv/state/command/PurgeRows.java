package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.model.BrokerName;
import java.util.Objects;

/**
 * Removes rows that a broker name has left behind, unless they have changed since the leader saw them.
 *
 * @param revision that of the name for its tombstones, and that of the row for a failover group
 */
public record PurgeRows(BrokerName broker, Kind kind, long revision) implements Command {
    /** Says which rows go. */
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

    @Override
    public <R> R accept(CommandHandler<R> handler) {
        return handler.on(this);
    }

    @Override
    public int requiredLevel() {
        return Membership.THIRD_FEATURE_LEVEL;
    }
}
