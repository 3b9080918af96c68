package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.rpc.model.BrokerName;
import java.util.Objects;

/**
 * Wipes (writable == false) or gives back write permission of a broker name, as a mask over what its replicas report.
 *
 * @param leaderTimeMillis wall clock of the leader when it was asked for, for display only
 * @param drain whether the mask is to last over restarts of the broker
 */
public record ChangePermission(BrokerName broker, boolean writable, long leaderTimeMillis, boolean drain)
        implements Write {
    public ChangePermission {
        Objects.requireNonNull(broker, "broker");
        if (writable && drain) {
            throw new IllegalArgumentException("a drain cannot give write permission");
        }
    }

    /** Creates the command for a stock request, which cannot ask for a drain. */
    public ChangePermission(BrokerName broker, boolean writable, long leaderTimeMillis) {
        this(broker, writable, leaderTimeMillis, false);
    }

    /** Returns whether the command changes this mask, which is null for none. A wipe does not replace a drain. */
    public boolean changes(GroupRecord.Mask mask) {
        return writable ? mask != null : mask == null || (drain && !mask.drained());
    }
}
