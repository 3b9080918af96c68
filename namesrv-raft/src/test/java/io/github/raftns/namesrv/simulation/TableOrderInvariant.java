package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerKey;

/** Checks that an older table of a master's process never undoes a newer one, whichever nodes they come through. */
final class TableOrderInvariant implements Invariant {
    private final GroundTruth truth;

    TableOrderInvariant(GroundTruth truth) {
        this.truth = truth;
    }

    @Override
    public void committed(CommittedEntry entry) {
        if (!(entry.command() instanceof RegisterBroker register)) {
            return;
        }
        BrokerKey key = register.registration().broker().key();
        ReplicaRecord before = entry.before().replica(key);
        ReplicaRecord after = entry.after().replica(key);
        if (!key.id().isMaster()
                || before == null
                || after == null
                || !before.epoch().equals(after.epoch())) {
            return;
        }
        SimulatedBroker broker = truth.owner(after.identity());
        if (after.dataVersion().counter() < before.dataVersion().counter()
                && broker.processOf(after.dataVersion()) == broker.processOf(before.dataVersion())) {
            throw new Violation(
                    "an older table undoes no newer one",
                    key + " has " + after.dataVersion() + " after " + before.dataVersion());
        }
    }
}
