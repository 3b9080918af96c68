package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Peer;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads and replaces the content of this node's data directory. Every change is on disk when its method returns, and a
 * crash in the middle leaves the former content or the new one. Former content is set aside, never deleted.
 *
 * <p>One thread calls it. Only {@link #state}, {@link #markDamaged} and the methods about peers may be called
 * while a runtime runs on the directory. A method that cannot write throws an unchecked exception.
 */
public interface NodeStorage {
    /** Returns what the directory held when it was last inspected or changed. Does no I/O. */
    DiskState state();

    /** Reads and verifies the directory again, after a runtime that ran on it has stopped. */
    void inspect();

    /** Stores the promise of an empty or format 1 directory, or with an empty argument withdraws it. */
    void promise(Optional<Promise> promise);

    /** Sets the content aside, and becomes a new incarnation in this history that has no state or configuration yet. */
    void join(UUID clusterId, History history);

    /** Sets the content aside, and becomes a new incarnation that is the only voter of a new history. */
    void found(Founding founding);

    /** Keeps the log and the state under a new incarnation, which has not voted yet. */
    void renewIncarnation();

    /** Records that the content must not be used again, so that every later inspection finds it damaged. */
    void markDamaged(String reason);

    /** Forgets the last contact with a leader, so that the node does not serve this state without one. */
    void forgetLeaderContact();

    /** Returns the last committed entry that each other peer is known to hold. Does no I/O. */
    Map<Peer, LogPosition> heldByPeers();

    /** Sets {@link #heldByPeers}, which is stored within seconds. A crash may leave older, still valid positions. */
    void rememberHeldByPeers(Map<Peer, LogPosition> held);
}
