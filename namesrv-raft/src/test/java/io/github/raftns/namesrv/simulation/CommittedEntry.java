package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.Term;
import java.util.Optional;

/** Holds a log entry, its outcome, and the view before and after it. */
record CommittedEntry(Term term, Command command, Outcome outcome, RouteView before, RouteView after) {
    /** Returns the replica that the entry's unregistration removed, if it is one and did. */
    Optional<ReplicaRecord> unregistered() {
        if (!(command instanceof UnregisterBroker unregister)) {
            return Optional.empty();
        }
        return Optional.ofNullable(before.replicaByAddress(
                        unregister.broker().name(), unregister.broker().address()))
                .filter(replica -> after.replica(replica.key()) == null);
    }
}
