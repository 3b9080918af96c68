package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Holds what a node tells the others about itself.
 *
 * @param clusterId empty while a single node has neither a configured id nor one on disk
 * @param node its id and the addresses that it announces
 * @param build tells builds of one version apart
 * @param listed the sorted ids in its {@code raft.peers}
 * @param backup present if the directory is empty and a backup is configured: its checksum, or "" until it is verified
 * @param raft present while its runtime runs
 * @param waitingFor why it is not an active member; empty if it is one
 * @param heldByPeers the last committed entry that each other peer is known to hold
 */
public record NodeReport(
        Optional<UUID> clusterId,
        Member node,
        String version,
        String build,
        int supportedLevel,
        List<NodeId> listed,
        Optional<String> backup,
        DiskState disk,
        Optional<RaftStatus> raft,
        String waitingFor,
        Map<Peer, LogPosition> heldByPeers) {
    public NodeReport {
        listed = List.copyOf(listed);
        heldByPeers = Map.copyOf(heldByPeers);
    }

    /** Returns whether this node's membership has that node at the address which it announces. */
    boolean hasRecorded(NodeReport other) {
        return membership()
                .member(other.id())
                .filter(row -> row.addresses().raft().equals(other.node().raft()))
                .isPresent();
    }

    /** Returns this report as it stands once the runtime has stopped, with the directory in the given condition. */
    NodeReport stopped(DiskState stored, String why) {
        DiskState last = new DiskState(
                stored.condition(),
                stored.clusterId(),
                stored.history(),
                stored.incarnation(),
                lastLog(),
                membership(),
                stored.formatOneVoters(),
                stored.promise(),
                stored.damage());
        return new NodeReport(
                clusterId,
                node,
                version,
                build,
                supportedLevel,
                listed,
                backup,
                last,
                Optional.empty(),
                why,
                heldByPeers);
    }

    /**
     * Returns the lowest feature level of a history that this node founds. Its Raft ports are closed from the start.
     */
    int foundingLevel() {
        return Math.min(supportedLevel, Membership.TLS_FEATURE_LEVEL);
    }

    NodeId id() {
        return node.id();
    }

    boolean is(DiskState.Condition condition) {
        return disk.condition() == condition;
    }

    /** Returns the Raft peer that this node is, if its directory may vote. */
    Optional<Peer> peer() {
        return disk.incarnation()
                .filter(incarnation -> is(DiskState.Condition.INTACT))
                .map(incarnation -> new Peer(id(), incarnation));
    }

    boolean isIn(History history) {
        return disk.history().filter(own -> own.id().equals(history.id())).isPresent();
    }

    boolean leads() {
        return raft.filter(RaftStatus::leading).isPresent();
    }

    Membership membership() {
        return raft.map(RaftStatus::membership).orElse(disk.membership());
    }

    RaftConfiguration configuration() {
        return raft.map(RaftStatus::configuration).orElse(RaftConfiguration.NONE);
    }

    LogPosition lastLog() {
        return raft.map(RaftStatus::lastLog).orElse(disk.lastLog());
    }

    /** Returns false for a directory that is empty, unreadable, or has joined but received nothing yet. */
    boolean holdsData() {
        return lastLog().term() > 0;
    }
}
