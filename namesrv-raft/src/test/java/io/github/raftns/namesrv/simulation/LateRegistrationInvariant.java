package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;

/**
 * Checks that no registration of a process takes effect after that process's unregistration, however long it was
 * delayed or retried. A stock broker unregisters from each node separately, so a node may still pass on a registration
 * of it after another node's unregistration. That node's own unregistration follows it.
 */
final class LateRegistrationInvariant implements Invariant {
    private final GroundTruth truth;

    LateRegistrationInvariant(GroundTruth truth) {
        this.truth = truth;
    }

    @Override
    public void committed(CommittedEntry entry) {
        if (!entry.outcome().isSuccess()) {
            return;
        }
        if (entry.command() instanceof UnregisterBroker unregister) {
            SimulatedBroker broker = truth.owner(unregister.broker());
            if (broker.hasUnregistered() && !broker.manner().isNative()) {
                truth.unregistered(unregister.broker());
            }
        } else if (entry.command() instanceof RegisterBroker register) {
            GroundTruth.Incarnation sender = truth.senderOf(register.registration());
            boolean isNative =
                    truth.owner(register.registration().broker()).manner().isNative();
            if (truth.unregisteredAt(sender)
                    .filter(at -> isNative || truth.lastHandedOver(sender) < at)
                    .isPresent()) {
                throw new Violation(
                        "no registration outlives the unregistration behind it",
                        sender + " has unregistered, and is registered again with epoch "
                                + entry.after().replica(sender.broker().key()).epoch());
            }
        }
    }
}
