package io.github.raftns.namesrv.broker.controller;

import io.github.raftns.namesrv.metrics.ConflictResult;
import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.namesrv.state.command.Outcome;
import io.github.raftns.namesrv.state.command.Refusal;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Registration;
import java.util.Comparator;
import java.util.Optional;

/**
 * Describes two brokers that claim one name: the same broker id from two addresses, or the same name for two clusters.
 * The state machine decides what happens (it behaves as stock does, or refuses when names are strict); this class
 * exists to warn the operator.
 *
 * <p>These are not conflicts: a renewal, a free id under a name of the same cluster, and a broker that was elected master
 * in the holder's place, as a later state version or its membership in the group shows. A broker that claims its own
 * name for another cluster is a conflict only if that is refused; otherwise it has moved.
 *
 * @param claimant the broker that registers
 * @param holder the broker that is already registered
 */
record NameConflict(BrokerIdentity claimant, BrokerIdentity holder) {
    /** Returns the conflict between the registration and the state in this view, if any. */
    static Optional<NameConflict> between(RouteView view, Registration registration) {
        BrokerIdentity claimant = registration.broker();
        MemberRecord sameId = view.member(claimant.key());
        if (sameId != null && !sameId.address().equals(claimant.address())) {
            int seniority = Long.compare(
                    sameId.dataVersion().stateVersion(),
                    registration.table().version().stateVersion());
            MemberRecord own = view.memberByAddress(claimant.name(), claimant.address());
            boolean promoted =
                    claimant.id().isMaster() && own != null && own.cluster().equals(claimant.cluster());
            return seniority < 0 || (seniority == 0 && promoted)
                    ? Optional.empty()
                    : Optional.of(new NameConflict(claimant, sameId.identity()));
        }
        GroupView group = view.group(claimant.name());
        if (group == null || (sameId != null && sameId.cluster().equals(claimant.cluster()))) {
            return Optional.empty();
        }
        return group.members().values().stream()
                .filter(member -> !member.cluster().equals(claimant.cluster()))
                .min(Comparator.comparing(
                                (MemberRecord member) -> member.address().equals(claimant.address()))
                        .thenComparing(MemberRecord::key))
                .map(member -> new NameConflict(claimant, member.identity()));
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
