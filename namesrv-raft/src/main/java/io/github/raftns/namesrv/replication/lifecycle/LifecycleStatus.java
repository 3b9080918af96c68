package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Describes this node's status in its cluster after a round.
 *
 * @param waitingFor why it is not an active member under its announced address; empty if it is one
 * @param leaderReachable whether any leader answered, this node included; if so, this node must not serve stale state
 * @param waitsForOthers whether the node can make no progress until other nodes start or the operator acts
 * @param alarms what makes {@code ns status} fail, one line each
 * @param warnings what the operator should look at although the node is well, one line each
 * @param unreachable the warning that some members cannot call this node
 */
public record LifecycleStatus(
        String waitingFor,
        boolean leaderReachable,
        boolean waitsForOthers,
        List<String> alarms,
        List<String> warnings,
        Optional<String> unreachable) {
    public LifecycleStatus {
        alarms = List.copyOf(alarms);
        warnings = List.copyOf(warnings);
    }

    /** Returns the status of a node that is busy with its directory and has not asked the others since. */
    public static LifecycleStatus busy(String with) {
        return new LifecycleStatus(with, true, false, List.of(), List.of(), Optional.empty());
    }

    public boolean isActiveMember() {
        return waitingFor.isEmpty();
    }

    /** Returns the status of a node that takes no part in Raft, for this reason. */
    static LifecycleStatus waiting(String why, MemberReports reports) {
        return new LifecycleStatus(why, !reports.leaders().isEmpty(), true, List.of(), List.of(), Optional.empty());
    }

    /** Returns the status of a node whose runtime runs. */
    static LifecycleStatus running(
            MemberReports reports, List<Member> listed, List<String> otherAlarms, Optional<String> unreachable) {
        History own = reports.self().disk().history().orElseThrow();
        List<String> alarms = new ArrayList<>(otherAlarms);
        reports.leaders().stream()
                .filter(leader -> !leader.isIn(own))
                .forEach(leader -> alarms.add("node " + leader.id() + " leads another history of this cluster, "
                        + leader.disk().history().orElseThrow().id()
                        + "; stop the nodes of the wrong one and move their data directories away"));
        boolean waitsForOthers = reports.ownLeader().isEmpty()
                || reports.others().stream()
                        .anyMatch(other -> other.id().equals(reports.self().id()));
        return new LifecycleStatus(
                whyNotActive(reports),
                !reports.leaders().isEmpty(),
                waitsForOthers,
                alarms,
                warnings(reports, listed),
                unreachable);
    }

    private static String whyNotActive(MemberReports reports) {
        NodeReport self = reports.self();
        Peer peer = self.peer().orElseThrow();
        Membership membership = self.membership();
        Optional<Peer> rival = reports.newestMembership(self.disk().history().orElseThrow())
                .member(self.id())
                .flatMap(ClusterMember::peer)
                .filter(admitted -> !admitted.equals(peer));
        if (membership.member(self.id()).filter(ClusterMember::leaving).isPresent()
                && !self.configuration().contains(peer)) {
            return "this node is being removed";
        }
        Optional<NodeReport> rivalProcess = rival.flatMap(reports::of);
        if (rivalProcess.isPresent()) {
            return "another process runs as node " + self.id() + " at "
                    + rivalProcess.get().node().raft() + "; stop one of the two";
        }
        if (rival.isPresent()
                || !membership.admits(peer)
                || !self.configuration().contains(peer)) {
            return reports.ownLeader()
                    .map(leader -> "waiting for leader " + leader.id() + " to admit this data directory")
                    .orElse("this data directory has not been admitted yet, and there is no leader. Start the missing"
                            + " members, or run \"ns recover\" if their data is gone for good");
        }
        if (!membership.established()) {
            return "waiting for a majority of the voters to join the new cluster";
        }
        if (membership.isBelowLowestLevel()) {
            return waitingForLowestLevel(reports);
        }
        return membership.member(self.id()).orElseThrow().addresses().equals(self.node())
                ? ""
                : "waiting for a leader to record this node's new address";
    }

    /** A leader of this release raises the level at once. One of the former release waits for the operator. */
    private static String waitingForLowestLevel(MemberReports reports) {
        NodeReport self = reports.self();
        String levels = "feature level " + self.membership().featureLevel() + ", and release " + self.version()
                + " serves only from level " + Membership.LOWEST_FEATURE_LEVEL;
        if (reports.ownLeader().isEmpty()) {
            return "this node's data has " + levels
                    + "; there is no leader to raise it yet. If that lasts, start the missing members";
        }
        return reports.ownLeader()
                .filter(leader -> !leader.version().equals(self.version())
                        && leader.membership().isBelowLowestLevel())
                .map(leader -> "the cluster runs at " + levels + ". Run \"ns upgrade finalize\" on the host of node "
                        + leader.id())
                .orElse("this node's data has " + levels + "; waiting for the leader to raise it");
    }

    private static List<String> warnings(MemberReports reports, List<Member> listed) {
        Membership membership = reports.self().membership();
        // A new member that catches up first applies the memberships from before it was added.
        if (!membership.established() || membership.member(reports.self().id()).isEmpty()) {
            return List.of();
        }
        List<String> warnings = new ArrayList<>();
        List<Member> members =
                membership.members().stream().map(ClusterMember::addresses).toList();
        if (!Set.copyOf(listed).equals(Set.copyOf(members))) {
            warnings.add(
                    "raft.peers differs from the cluster's members, which decide. Use \"ns member\" to change them,"
                            + " or set raft.peers="
                            + members.stream().map(Member::toString).collect(Collectors.joining(",")));
        }
        List<NodeId> absent = membership.members().stream()
                .filter(row -> row.admission().isEmpty() && reports.of(row.id()).isEmpty())
                .map(ClusterMember::id)
                .toList();
        if (!absent.isEmpty()) {
            warnings.add("the members " + absent + " have not joined and do not count; start or remove them");
        }
        int supported = reports.levelSupportedBy(membership);
        if (supported > Math.max(membership.featureLevel(), Membership.LOWEST_FEATURE_LEVEL)) {
            warnings.add("all members support feature level " + supported + "; run \"ns upgrade finalize\" to use it");
        }
        return warnings;
    }
}
