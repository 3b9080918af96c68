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
 * @param sentAfter how old the registration can be; null if no unregistration is to refuse it
 * @param requester the sender as events name it; empty if they name the broker's address, as without an access policy
 */
public record Arrival(
        boolean newConnection, boolean nativeBroker, LogIndex endedDeletions, SentAfter sentAfter, String requester) {
    /** A stock broker on a connection that it has used before, with no deletion that has ended. */
    public static final Arrival USUAL = new Arrival(false, false, LogIndex.NONE);

    public Arrival {
        Objects.requireNonNull(endedDeletions, "endedDeletions");
        Objects.requireNonNull(requester, "requester");
    }

    /** The arrival at a node without an access policy. */
    public Arrival(boolean newConnection, boolean nativeBroker, LogIndex endedDeletions, SentAfter sentAfter) {
        this(newConnection, nativeBroker, endedDeletions, sentAfter, "");
    }

    /** The arrival of a registration that no unregistration refuses. */
    public Arrival(boolean newConnection, boolean nativeBroker, LogIndex endedDeletions) {
        this(newConnection, nativeBroker, endedDeletions, null);
    }

    /** Returns who has asked for the changes that this broker's registration makes. */
    public String requesterFor(BrokerIdentity broker) {
        return requester.isEmpty() ? broker.address().value() : requester;
    }
}
