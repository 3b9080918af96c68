package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import java.util.Optional;

/**
 * Checks that a leader's decision to expire, fence or unfence a broker is still valid when it is applied. The decision
 * is valid only for the registration epoch it names and only in the term in which it was made. A decision based on the
 * broker's silence is also void once the broker has registered a new data version.
 *
 * @param expectedVersion the data version that the broker had last registered; null to skip this check
 */
record EvictionGuard(BrokerKey broker, Epoch epoch, Term term, DataVersion expectedVersion) {
    /** Returns the refusal if the decision is no longer valid. If the result is empty, the group has the replica. */
    Optional<Outcome> refusal(Entry entry, GroupEdit group) {
        if (!term.equals(entry.term())) {
            return Optional.of(Entry.refused(
                    Refusal.WRONG_TERM, broker + ": judged in term " + term + ", logged in term " + entry.term()));
        }
        Optional<ReplicaRecord> replica = group.replica(broker.id());
        if (replica.isEmpty()) {
            return Optional.of(Entry.refused(Refusal.UNKNOWN_BROKER, "there is no " + broker));
        }
        if (!replica.get().epoch().equals(epoch)) {
            return Optional.of(stale(replica.get(), epoch));
        }
        return replica.filter(now -> expectedVersion != null && !expectedVersion.equals(now.dataVersion()))
                .map(now -> Entry.refused(
                        Refusal.BASE_MOVED,
                        broker + ": judged at data version " + expectedVersion + ", registered since at "
                                + now.dataVersion()));
    }

    static Outcome stale(ReplicaRecord replica, Epoch meant) {
        return Entry.refused(
                Refusal.STALE_EPOCH,
                replica.key() + " at " + replica.address() + " is registered at epoch " + replica.epoch()
                        + ", meant was epoch " + meant);
    }
}
