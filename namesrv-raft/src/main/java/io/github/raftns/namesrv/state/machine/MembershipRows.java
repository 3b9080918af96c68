package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.store.Reads;

/** Applies changes to the row that holds the cluster's membership. Called by {@link CommandApplier}; stateless. */
final class MembershipRows {
    private MembershipRows() {}

    static Outcome change(Entry entry, ChangeMembership command) {
        Membership stored = read(entry.rows());
        Membership next = command.next();
        if (next.equals(stored)) {
            return entry.applied(0);
        }
        if (next.revision() != stored.revision() + 1) {
            return Entry.refused(
                    Refusal.BASE_MOVED,
                    "membership revision " + next.revision() + " cannot follow revision " + stored.revision());
        }
        entry.write(new RouteChange.MembershipPut(next));
        return entry.applied(1);
    }

    static Membership read(Reads rows) {
        byte[] key = RowKeys.membership();
        byte[] value = rows.get(key);
        return value == null ? Membership.NONE : RowValues.membership(key, value);
    }
}
