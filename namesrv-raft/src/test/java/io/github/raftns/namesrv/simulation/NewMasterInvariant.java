package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerIdentity;

/** Checks that a repeated registration which a node has delayed does not take id 0 from a master that was just elected. */
final class NewMasterInvariant implements Invariant {
    private static final long JUST_NOW_MILLIS = 2_000;

    private final GroundTruth truth;

    NewMasterInvariant(GroundTruth truth) {
        this.truth = truth;
    }

    @Override
    public void committed(CommittedEntry entry) {
        if (entry.command() instanceof RegisterBroker register
                && entry.outcome().isSuccess()) {
            BrokerIdentity claimant = register.registration().broker();
            ReplicaRecord holder = entry.before().replica(claimant.key());
            if (holder != null
                    && claimant.id().isMaster()
                    && !holder.address().equals(claimant.address())
                    && Math.abs(register.leaderTimeMillis() - holder.registeredAtMillis()) < JUST_NOW_MILLIS
                    && truth.hasOnlyRepeated(claimant)) {
                throw new Violation(
                        "a repeat does not displace a new master", claimant + " took the id of " + holder.identity());
            }
        }
    }
}
