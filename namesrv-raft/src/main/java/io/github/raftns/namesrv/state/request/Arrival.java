package io.github.raftns.namesrv.state.request;

import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Objects;

/**
 * Tells the leader what only the node that received a registration knows.
 *
 * @param newConnection whether no registration of this broker has been acknowledged on the connection yet
 * @param nativeBroker whether the sender is the raftns client
 * @param endedDeletions the topic deletions up to this index were past their grace period when the registration arrived
 * @param sentAfter log indexes that preceded the registration; null skips the check for a later unregistration
 * @param requester the sender's name in events; empty without an access policy, so that they use the broker's address
 */
public record Arrival(
        boolean newConnection, boolean nativeBroker, LogIndex endedDeletions, SentAfter sentAfter, String requester) {
    /** The arrival from a stock broker on a connection that it has used before, without {@code endedDeletions}. */
    public static final Arrival USUAL = new Arrival(false, false, LogIndex.NONE);

    public Arrival {
        Objects.requireNonNull(endedDeletions, "endedDeletions");
        Objects.requireNonNull(requester, "requester");
    }

    /** The arrival at a node without an access policy. */
    public Arrival(boolean newConnection, boolean nativeBroker, LogIndex endedDeletions, SentAfter sentAfter) {
        this(newConnection, nativeBroker, endedDeletions, sentAfter, "");
    }

    /** Creates the arrival of a registration that is not checked against later unregistrations. */
    public Arrival(boolean newConnection, boolean nativeBroker, LogIndex endedDeletions) {
        this(newConnection, nativeBroker, endedDeletions, null);
    }

    /** Returns the requester to record in the events of this broker's registration. */
    public String requesterFor(BrokerIdentity broker) {
        return requester.isEmpty() ? broker.address().value() : requester;
    }
}
