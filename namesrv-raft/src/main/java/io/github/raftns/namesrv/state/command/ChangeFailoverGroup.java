package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.rpc.model.Term;

/**
 * Stores the row of a failover group that the leader of this term has computed, if its revision follows the stored one.
 *
 * @param event the kind of event that records the change
 */
public record ChangeFailoverGroup(FailoverGroup next, EventKind event, Term term) implements Command {
    public ChangeFailoverGroup {
        if (!event.isOfFailover()) {
            throw new IllegalArgumentException(event.label() + " is no event of a failover group");
        }
    }
}
