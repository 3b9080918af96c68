package io.github.raftns.namesrv.state.cluster;

import io.github.raftns.rpc.model.HostPort;
import java.util.Objects;

/**
 * Describes one node of the cluster by its id and addresses.
 *
 * @param remoting where it serves brokers and clients
 * @param raft where it serves the other nodes
 */
public record Member(NodeId id, HostPort remoting, HostPort raft) {
    public Member {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(remoting, "remoting");
        Objects.requireNonNull(raft, "raft");
    }

    /** Returns the form of {@code raft.peers}: id, host, remoting port and Raft port. */
    @Override
    public String toString() {
        return id + "=" + remoting + ":" + raft.port();
    }
}
