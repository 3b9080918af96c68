package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Tells a node, on the leader, whether the broker behind a suspect renewal is still registered.
 *
 * <p>A read index shows that this node still leads and has applied what was committed when the request came. It does
 * not show entries that are still uncommitted. So a confirmation waits for an eviction that has been proposed. If the
 * outcome of a removal is unknown, an unfence is written behind it in the log: that entry is refused if the removal
 * took effect, and harmless if not.
 *
 * <p>Liveness thread only.
 */
final class RenewalConfirmer {
    private final BrokerDirectory directory;
    private final TrackedBrokers brokers;
    private final LeadershipConfirmations confirmations;
    private final EvictionCoordinator evictions;
    private final Unfencer unfencer;
    private final Runnable drainContacts;
    private boolean closed;

    /** @param drainContacts applies the heartbeats received so far, among them that of the renewal */
    RenewalConfirmer(
            BrokerDirectory directory,
            TrackedBrokers brokers,
            LeadershipConfirmations confirmations,
            EvictionCoordinator evictions,
            Unfencer unfencer,
            Runnable drainContacts) {
        this.directory = directory;
        this.brokers = brokers;
        this.confirmations = confirmations;
        this.evictions = evictions;
        this.unfencer = unfencer;
        this.drainContacts = drainContacts;
    }

    /** Completes the result as {@link LeaderLiveness#confirm} describes. */
    void confirm(BrokerKey broker, Epoch epoch, CompletableFuture<Outcome> result) {
        drainContacts.run();
        confirmations.await(leads -> {
            if (closed) {
                result.complete(new Outcome.NotLeader(""));
            } else if (leads) {
                answer(broker, epoch, result);
            } else {
                result.complete(new Outcome.Unknown("this node may not lead any more"));
            }
        });
    }

    /** Called when the term ends. Confirmations that still wait for a read index get {@code NotLeader}. */
    void close() {
        closed = true;
    }

    private void answer(BrokerKey broker, Epoch epoch, CompletableFuture<Outcome> result) {
        Optional<PendingEviction> proposed = evictions.proposed(broker);
        if (proposed.isPresent() && proposed.get().registered().epoch().equals(epoch)) {
            proposed.get().whenFinished(() -> confirm(broker, epoch, result));
            return;
        }
        Optional<BrokerDirectory.Registered> found =
                directory.find(broker).filter(each -> each.epoch().equals(epoch));
        TrackedBroker state = brokers.get(broker, epoch);
        if (found.isEmpty()) {
            result.complete(
                    new Outcome.Refused(Refusal.UNKNOWN_BROKER, broker + " is not registered at epoch " + epoch));
        } else if (found.get().fenced() || (state != null && state.attempts().removalMayCommit())) {
            unfencer.unfence(
                    found.get(),
                    outcome -> result.complete(outcome.isSuccess() ? new Outcome.Unchanged(directory.at()) : outcome));
        } else {
            result.complete(new Outcome.Unchanged(directory.at()));
        }
    }
}
