package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.broker.address.BoundedMap;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.Term;
import java.util.function.Supplier;

/**
 * Remembers the elections whose result this leader may send to the winner again. On slow disks each commit outlasts the
 * request, so a starting broker would never get its role if each request needed another election.
 *
 * <p>No two processes may get the same epoch. Every process registers at the controller port before it asks for a role,
 * and within one term this leader sees all registrations. So an election is repeated only until its winner registers
 * again, runs in that epoch, or the term ends. Failover thread only.
 */
final class RepeatableElections {
    private record Election(Term term, long winner, int epoch) {}

    private final BoundedMap<BrokerSender, Election> elections;

    RepeatableElections(Supplier<RouteView> views) {
        elections = BoundedMap.ofBrokers(views);
    }

    void proposed(FailoverGroup next, Term term) {
        elections.put(masterOf(next), electionOf(next, term));
    }

    /** Call it after a quorum has confirmed this leader. */
    void registered(BrokerSender broker) {
        elections.remove(broker);
    }

    boolean isRepeatable(GroupFacts facts, long id, Term term) {
        FailoverGroup row = facts.row();
        return !row.isHeld()
                && row.replicas().containsKey(id)
                && id == facts.master()
                && electionOf(row, term).equals(elections.get(masterOf(row)))
                && facts.epochShownAt(masterOf(row).address()) < row.roles().masterEpoch();
    }

    private static BrokerSender masterOf(FailoverGroup row) {
        return new BrokerSender(row.name(), row.masterAddress().orElseThrow());
    }

    private static Election electionOf(FailoverGroup row, Term term) {
        return new Election(term, row.roles().master(), row.roles().masterEpoch());
    }
}
