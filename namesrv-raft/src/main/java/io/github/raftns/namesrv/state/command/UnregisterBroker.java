package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.UnregisterRecord;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import java.util.Objects;

/**
 * Removes a broker that sent {@code UNREGISTER_BROKER} (code 104), unless it has registered with a new epoch since.
 *
 * @param broker as it identified itself; the replica is found by name and address, as in stock (its id is not compared)
 * @param epoch the registration to remove; {@link Epoch#NONE} if none is known
 * @param recorded whether it leaves an {@link UnregisterRecord}, even if it removes nothing
 * @param timestamp the timestamp in the data version of a native broker's registration, or null. That registration or
 *     an earlier one is removed whatever its epoch
 */
public record UnregisterBroker(BrokerIdentity broker, Epoch epoch, boolean recorded, Long timestamp)
        implements Command {
    public UnregisterBroker {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(epoch, "epoch");
        if (timestamp != null && !recorded) {
            throw new IllegalArgumentException("an unregistration with a timestamp must be recorded");
        }
    }

    /** An unregistration that leaves no record. */
    public UnregisterBroker(BrokerIdentity broker, Epoch epoch) {
        this(broker, epoch, false, null);
    }

    /** Returns whether the command removes this replica, which must be the one at the broker's address. */
    public boolean removes(ReplicaRecord replica) {
        return replica.epoch().equals(epoch)
                || (timestamp != null && replica.dataVersion().timestamp() <= timestamp);
    }
}
