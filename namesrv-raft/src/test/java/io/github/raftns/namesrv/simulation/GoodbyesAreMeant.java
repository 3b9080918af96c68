package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.command.UnregisterBroker;
import io.github.raftns.rpc.model.BrokerIdentity;

/** L1, L5: a goodbye removes nobody who has not said it, and no registration that came after it. */
final class GoodbyesAreMeant implements Invariant {
    private final Ground ground;

    GoodbyesAreMeant(Ground ground) {
        this.ground = ground;
    }

    @Override
    public void committed(Committed entry) {
        if (entry.command() instanceof UnregisterBroker goodbye
                && entry.outcome().isSuccess()) {
            BrokerIdentity gone = goodbye.broker();
            if (ground.owner(gone.key()).wasTold(gone)) {
                throw new Violation("L5", gone + " runs, was told that it is registered, and was removed by a goodbye");
            }
        }
    }
}
