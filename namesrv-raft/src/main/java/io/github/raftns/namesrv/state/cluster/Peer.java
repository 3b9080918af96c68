package io.github.raftns.namesrv.state.cluster;

import java.util.Objects;
import java.util.UUID;

/**
 * Identifies one data directory of a node, which is what votes in Raft. A node that starts on a new directory is a new
 * peer, so it can never vote in the name of a directory whose log it has lost.
 *
 * @param incarnation chosen at random when the directory joins a history
 */
public record Peer(NodeId id, UUID incarnation) {
    public Peer {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(incarnation, "incarnation");
    }

    /**
     * Reads the form that {@link #toString} writes.
     *
     * @throws IllegalArgumentException for any other text
     */
    public static Peer parse(String text) {
        int separator = text.lastIndexOf('_');
        if (separator < 0) {
            throw new IllegalArgumentException("'" + text + "' is not a node id and an incarnation");
        }
        return new Peer(new NodeId(text.substring(0, separator)), UUID.fromString(text.substring(separator + 1)));
    }

    /** Returns the name under which Raft's log and snapshots store this peer. */
    @Override
    public String toString() {
        return id + "_" + incarnation;
    }
}
