package io.github.raftns.namesrv.machine;

import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import java.util.Optional;

/**
 * What the leader concluded of one registration in one term. It holds for that registration and in that term alone
 * (design D3, D6), whatever was concluded, and a verdict of silence only as long as the broker has said nothing new.
 *
 * @param judged the data version that it had registered last; null when that does not matter
 */
record EvictionGuard(BrokerKey broker, Epoch epoch, Term term, DataVersion judged) {
    /** Why it does not hold in this entry; empty when it does, and then the group has the member. */
    Optional<Outcome> refusal(Entry entry, GroupEdit group) {
        if (!term.equals(entry.term())) {
            return Optional.of(Entry.refused(
                    Refusal.WRONG_TERM, broker + ": judged in term " + term + ", logged in term " + entry.term()));
        }
        Optional<MemberRecord> member = group.member(broker.id());
        if (member.isEmpty()) {
            return Optional.of(Entry.refused(Refusal.UNKNOWN_BROKER, "there is no " + broker));
        }
        if (!member.get().epoch().equals(epoch)) {
            return Optional.of(stale(member.get(), epoch));
        }
        return member.filter(now -> judged != null && !judged.equals(now.dataVersion()))
                .map(now -> Entry.refused(
                        Refusal.BASE_MOVED,
                        broker + ": judged at data version " + judged + ", registered since at " + now.dataVersion()));
    }

    static Outcome stale(MemberRecord member, Epoch meant) {
        return Entry.refused(
                Refusal.STALE_EPOCH,
                member.key() + " at " + member.address() + " is registered at epoch " + member.epoch()
                        + ", meant was epoch " + meant);
    }
}
