package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Peer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Finds a directory that looks intact but is an earlier copy of itself, as after a volume was restored from a snapshot.
 * Only the other nodes can know. Each keeps the last committed entry that every peer has reported as synced. Such an
 * entry survives any crash, so a directory that lacks it has forgotten what it acknowledged and voted for.
 *
 * <p>Only a member at its recorded address is trusted, since a copy of it elsewhere may have diverged.
 *
 * <p>Damage to the last entries before a power failure is found only in this way.
 */
final class RollbackRules {
    private RollbackRules() {}

    /** Returns the last entry that each other member is known to hold, from its own report or from another's. */
    static Map<Peer, LogPosition> heldByPeers(MemberReports reports) {
        Map<Peer, LogPosition> held = new HashMap<>(reports.self().heldByPeers());
        BiConsumer<Peer, LogPosition> learn =
                (peer, entry) -> held.merge(peer, entry, (known, told) -> lacks(told, known) ? known : told);
        trustedMembers(reports).forEach(other -> {
            other.heldByPeers().forEach(learn);
            other.raft().ifPresent(raft -> learn.accept(other.peer().orElseThrow(), raft.held()));
        });
        held.keySet()
                .removeIf(peer -> peer.id().equals(reports.self().id())
                        || !reports.self().membership().admits(peer));
        return held;
    }

    /** Returns why this node's directory is known to be rolled back. */
    static Optional<String> whyRolledBack(MemberReports reports) {
        NodeReport self = reports.self();
        return trustedMembers(reports)
                .filter(member -> isRolledBack(self, member))
                .findFirst()
                .map(member -> "it was rolled back, as by a restored volume: node " + member.id()
                        + " saw it hold entry "
                        + member.heldByPeers().get(self.peer().orElseThrow()).index()
                        + ", but its log now ends at entry " + self.lastLog().index() + " of term "
                        + self.lastLog().term());
    }

    /** Returns why another directory is known to have taken the place of this node's. */
    static Optional<String> whyReplaced(MemberReports reports) {
        NodeReport self = reports.self();
        return trustedMembers(reports)
                .filter(member -> isReplaced(self, member))
                .findFirst()
                .map(member ->
                        "it is out of date: node " + member.id() + " knows that another directory has replaced it");
    }

    /** Returns whether the member knows of an entry that the node has held and now lacks. */
    static boolean isRolledBack(NodeReport node, NodeReport member) {
        return node.peer()
                .map(member.heldByPeers()::get)
                .filter(held -> lacks(node.lastLog(), held))
                .isPresent();
    }

    private static boolean lacks(LogPosition last, LogPosition entry) {
        return last.index() < entry.index() || last.term() < entry.term();
    }

    /** Until Raft's configuration has changed too, the former directory may still be needed for a quorum. */
    private static boolean isReplaced(NodeReport node, NodeReport member) {
        Peer peer = node.peer().orElseThrow();
        return node.membership().admits(peer)
                && member.membership().revision() > node.membership().revision()
                && !member.configuration().contains(peer)
                && member.membership()
                        .member(node.id())
                        .flatMap(ClusterMember::peer)
                        .filter(member.configuration()::contains)
                        .isPresent();
    }

    private static Stream<NodeReport> trustedMembers(MemberReports reports) {
        NodeReport self = reports.self();
        return self.disk().history().stream()
                .flatMap(own -> reports.others().stream().filter(other -> other.isIn(own) && self.hasRecorded(other)));
    }
}
