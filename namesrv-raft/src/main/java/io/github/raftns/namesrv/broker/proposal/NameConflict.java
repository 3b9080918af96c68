package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.metrics.ConflictResult;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Registration;
import java.util.Optional;

/**
 * Describes two brokers that claim one name: the same broker id from two addresses, or the same name for two clusters.
 * {@link io.github.raftns.namesrv.state.command.IdClaim} decides what happens; this class exists to warn the operator.
 * A broker that claims its own name for another cluster is a conflict only if that is refused; otherwise it has moved.
 *
 * @param claimant the broker that registers
 * @param holder the broker that is already registered
 */
record NameConflict(BrokerIdentity claimant, BrokerIdentity holder) {
    /** Returns the conflict between the registration and the state in this view, if any. */
    static Optional<NameConflict> between(RouteView view, Registration registration) {
        return RegistrationDifference.claim(view, registration)
                .rival()
                .map(rival -> new NameConflict(registration.broker(), rival.identity()));
    }

    /** Returns empty if the outcome decides nothing: the claim is then either repeated or has no effect. */
    Optional<ConflictResult> result(Outcome outcome) {
        if (outcome instanceof Outcome.Applied) {
            if (claimant.address().equals(holder.address())) {
                return Optional.empty();
            }
            boolean sameId = claimant.key().equals(holder.key());
            return Optional.of(sameId ? ConflictResult.TAKEN_OVER : ConflictResult.SHARED);
        }
        boolean refused = outcome instanceof Outcome.Refused refusal
                && (refusal.reason() == Refusal.NAME_TAKEN || refusal.reason() == Refusal.NEWER_STATE_VERSION);
        return refused ? Optional.of(ConflictResult.REFUSED) : Optional.empty();
    }
}
