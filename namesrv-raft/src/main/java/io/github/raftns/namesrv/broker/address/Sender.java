package io.github.raftns.namesrv.broker.address;

import io.github.raftns.rpc.model.BrokerName;
import java.util.OptionalLong;

/**
 * Describes the broker that last named an address as its own.
 *
 * @param replicaId the controller-assigned id that a broker of this name last gave with the address, or {@link #NO_ID}
 * @param ageMillis the age of its last request at the remoting port. Only that port is told a broker's replication
 *     address, so only such a request shows that the stored registration belongs to the running process
 * @param usesController whether it also used the controller port at about the time of that request or later, and
 *     has not closed that connection
 */
public record Sender(BrokerName name, long replicaId, OptionalLong ageMillis, boolean usesController) {
    /** Stands for an unknown replica id. Only requests at the controller port carry one. */
    public static final long NO_ID = 0;

    /** Returns whether the sender is certainly not this replica. */
    public boolean isOtherThan(BrokerName group, long id) {
        return !name.equals(group) || (replicaId != NO_ID && replicaId != id);
    }
}
