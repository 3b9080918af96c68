package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.rpc.model.BrokerIdentity;

/** Checks that an unregistration removes only a broker that sent it, and never a later registration. */
final class UnregisterInvariant implements Invariant {
    private final GroundTruth truth;

    UnregisterInvariant(GroundTruth truth) {
        this.truth = truth;
    }

    @Override
    public void committed(CommittedEntry entry) {
        if (entry.command() instanceof UnregisterBroker unregistration
                && entry.unregistered().isPresent()) {
            BrokerIdentity gone = unregistration.broker();
            if (truth.owner(gone).wasTold(gone)) {
                throw new Violation(
                        "an unregistration removes only its sender",
                        gone + " runs, was told that it is registered, and was removed by an unregistration");
            }
        }
    }
}
