package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.metrics.ConflictResult;
import io.github.raftns.namesrv.view.GroupView;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Registration;
import java.util.Comparator;
import java.util.Optional;

/**
 * Two brokers claim one name: the same id from two addresses, or the name for two clusters. What the state makes of it
 * is the machine's business (it follows stock, or refuses with strict names); this is for the people who should hear of
 * it.
 *
 * <p>No conflict are a renewal, the free id of a name of the same cluster, and a claimant with a later state version
 * than the holder: that one was elected master in the holder's place. One broker that claims its own name for another
 * cluster is a conflict only when that is refused: else it has moved.
 *
 * @param claimant who registers
 * @param holder who is registered
 */
record NameConflict(BrokerIdentity claimant, BrokerIdentity holder) {
    /** What the registration meets in the state of this view. */
    static Optional<NameConflict> between(RouteView view, Registration registration) {
        BrokerIdentity claimant = registration.broker();
        MemberRecord sameId = view.member(claimant.key());
        if (sameId != null && !sameId.address().equals(claimant.address())) {
            return sameId.dataVersion().stateVersion()
                            < registration.table().version().stateVersion()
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

    /** Empty while the outcome decides nothing: then the claim is made again, or is known to nobody. */
    Optional<ConflictResult> result(Outcome outcome) {
        if (outcome instanceof Outcome.Applied) {
            if (claimant.address().equals(holder.address())) {
                return Optional.empty();
            }
            boolean sameId = claimant.key().equals(holder.key());
            return Optional.of(sameId ? ConflictResult.TAKEN_OVER : ConflictResult.SHARED);
        }
        boolean refused = outcome instanceof Outcome.Refused word
                && (word.reason() == Refusal.NAME_TAKEN || word.reason() == Refusal.NEWER_STATE_VERSION);
        return refused ? Optional.of(ConflictResult.REFUSED) : Optional.empty();
    }
}
