package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.rpc.model.Term;
import java.util.concurrent.CompletionStage;

/** Proposes commands to the Raft log. Any thread; never blocks. */
public interface Proposer {
    /**
     * Proposes a command on this node. The stage completes, never on the apply thread, with {@code Applied} or
     * {@code Refused} after this node's view shows the entry; with {@code NotLeader} or {@code Overloaded} when it was
     * certainly not proposed; with {@code Unknown} when leadership or time ran out meanwhile. It never completes
     * exceptionally.
     */
    CompletionStage<Outcome> propose(Command command, Origin origin);

    /**
     * The same for a decision of the leader, such as an expiry: only an entry of exactly this term will carry it;
     * otherwise {@code NotLeader}.
     */
    CompletionStage<Outcome> propose(Command command, Origin origin, Term expectedTerm);
}
