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
     * Proposes a decision of the leader, such as an expiry. The command is logged only in an entry of
     * {@code expectedTerm}; in any other term the outcome is {@code NotLeader}.
     */
    CompletionStage<Outcome> propose(Command command, Origin origin, Term expectedTerm);
}
