package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.rpc.model.HostPort;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds this node's own report and those that the other nodes gave in one round.
 *
 * @param others the nodes of this cluster that answered, sorted by id; two processes may share an id
 * @param otherClusters the addresses at which a node of another cluster answered
 */
record MemberReports(NodeReport self, List<NodeReport> others, List<HostPort> otherClusters) {
    Stream<NodeReport> all() {
        return Stream.concat(Stream.of(self), others.stream());
    }

    Optional<NodeReport> of(NodeId id) {
        return all().filter(report -> report.id().equals(id)).findFirst();
    }

    Optional<NodeReport> of(Peer peer) {
        return all().filter(report -> report.peer().equals(Optional.of(peer))).findFirst();
    }

    /** Returns the peers of this history that answered with an intact directory. */
    Set<Peer> intactPeers(History history) {
        return all().filter(report -> report.isIn(history))
                .flatMap(report -> report.peer().stream())
                .collect(Collectors.toSet());
    }

    Optional<NodeReport> leaderOf(History history) {
        return all().filter(report -> report.leads() && report.isIn(history))
                .max(Comparator.comparingLong(
                        report -> report.raft().orElseThrow().term()));
    }

    /** Returns the leader of this node's own history. */
    Optional<NodeReport> ownLeader() {
        return self.disk().history().flatMap(this::leaderOf);
    }

    /** Returns the histories that an answering node holds data of, and that no other such history has replaced. */
    List<History> currentHistories() {
        List<History> held = all().filter(NodeReport::holdsData)
                .flatMap(report -> report.disk().history().stream())
                .distinct()
                .toList();
        return held.stream()
                .filter(history -> held.stream().noneMatch(other -> other.replaces(history)))
                .toList();
    }

    /** Returns the leader of each current history that has one. */
    List<NodeReport> leaders() {
        return currentHistories().stream()
                .flatMap(history -> leaderOf(history).stream())
                .toList();
    }

    /** Returns the newest membership that a node of this history knows. */
    Membership newestMembership(History history) {
        return all().filter(report -> report.isIn(history))
                .map(NodeReport::membership)
                .max(Comparator.comparingLong(Membership::revision))
                .orElse(Membership.NONE);
    }

    /** Returns the configuration of the running node of this history that has the newest log. */
    RaftConfiguration newestConfiguration(History history) {
        return all().filter(report -> report.isIn(history) && report.raft().isPresent())
                .max(Comparator.comparing(NodeReport::lastLog))
                .map(NodeReport::configuration)
                .orElse(RaftConfiguration.NONE);
    }

    /** Returns the newest feature level that all these members support, or 0 if one of them did not answer. */
    int levelSupportedBy(Membership membership) {
        return membership.members().stream()
                .mapToInt(member -> member.peer()
                        .flatMap(this::of)
                        .map(NodeReport::supportedLevel)
                        .orElse(0))
                .min()
                .orElse(0);
    }
}
