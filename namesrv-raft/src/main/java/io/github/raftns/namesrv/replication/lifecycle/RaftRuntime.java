package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.StateDigest;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Controls the Raft node that runs on an intact directory, with everything that serves from it. */
public interface RaftRuntime {
    RaftStatus status();

    /** Does no I/O. */
    StorageState storage();

    /**
     * Marks a directory that has lost files as damaged, and saves the applied state in it. {@link NodeStorage#state}
     * then describes that state, also after a failure.
     *
     * @return why it could not be saved
     */
    Optional<String> saveState(String damage);

    /** Returns the state digest at a recent index. Any thread. */
    Optional<StateDigest> digestAt(long index);

    /** Tells Raft where these peers are, which have just answered. */
    void announce(Map<Peer, Member> peers);

    /** Passes on the result of a round, which decides whether the node serves and is ready. */
    void update(LifecycleStatus status);

    /** @param requester the address of the operator who asked for it; empty if this node decided */
    CompletionStage<Outcome> propose(ChangeMembership change, Optional<String> requester);

    /**
     * Changes Raft's configuration, on the leader. New voters catch up before they count. Completes exceptionally if
     * the change did not finish here; the next leader may still finish it.
     */
    CompletionStage<Void> reconfigure(RaftConfiguration target);

    /** Starts a leadership transfer, if one can start now. */
    void transferLeadership(Peer successor);

    /** Starts an election without a pre-vote, unless this node leads or is no voter. */
    void standForElection();

    /** Stops serving, hands the leadership over, and releases the data directory. Blocks until then. */
    void stop();
}
