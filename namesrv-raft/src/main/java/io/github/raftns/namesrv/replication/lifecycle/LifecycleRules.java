package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.rpc.model.ShellText;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Chooses a node's next step from the condition of its directory and what the other nodes report.
 *
 * <p>Only an intact directory ever gets a runtime. An empty or damaged one joins as a new incarnation, and only when it
 * hears a leader that has it as a member. Nodes that have no history to join go on to the {@link FoundingRules}.
 */
final class LifecycleRules {
    private static final String RECOVER = "Start the missing members. If their data is gone for good, run"
            + " \"ns recover\", or restore a backup into empty directories with raft.restoreFrom";

    private final FoundingRules founding;

    /** The nodes whose last report showed a non-empty directory. They rule out a first start even once silent. */
    private final SortedSet<NodeId> used = new TreeSet<>();

    LifecycleRules(FoundingRules founding) {
        this.founding = founding;
    }

    /** @throws CannotRun when a cluster is to be restored from a backup that is unusable */
    Step next(MemberReports reports) throws CannotRun {
        Optional<Step> replaced = joinSuccessor(reports);
        if (replaced.isPresent()) {
            return replaced.get();
        }
        return switch (reports.self().disk().condition()) {
            case INTACT -> forIntact(reports);
            case DAMAGED -> forDamaged(reports);
            case EMPTY -> forEmpty(reports);
            case FORMAT_ONE -> joinOtherHistory(reports).orElseGet(() -> founding.migrate(reports));
        };
    }

    /**
     * A history that a recovery or a migration has replaced must end, even if it has a leader again: otherwise two
     * histories would accept writes.
     */
    private static Optional<Step> joinSuccessor(MemberReports reports) {
        return reports.self()
                .disk()
                .history()
                .flatMap(own -> reports.currentHistories().stream()
                        .filter(history -> history.replaces(own))
                        .flatMap(history ->
                                reports.others().stream().filter(other -> other.isIn(history) && other.holdsData()))
                        .findFirst()
                        .map(member -> join(reports, member, "history " + own.id() + " has been replaced")));
    }

    private static Step forIntact(MemberReports reports) {
        NodeReport self = reports.self();
        Optional<NodeReport> leader = reports.ownLeader();
        Membership newest = reports.newestMembership(self.disk().history().orElseThrow());
        if (newest.featureLevel() > self.supportedLevel()) {
            return tooOld(self, newest);
        }
        if (leader.filter(found -> found.membership().established()).isEmpty()) {
            Optional<Step> other = joinOtherHistory(reports);
            if (other.isPresent()) {
                return other.get();
            }
        }
        Optional<NodeReport> outdated = memberBelowLowestLevel(reports, newest);
        if (outdated.isPresent()) {
            return new Step.Wait("node " + outdated.get().id() + " runs release "
                    + outdated.get().version()
                    + ", which cannot run beside " + self.version() + ". Upgrade all nodes to 0.7.0 and run"
                    + " \"ns upgrade finalize\" first, or stop all nodes and start them with " + self.version());
        }
        Optional<String> rolledBack = RollbackRules.whyRolledBack(reports);
        if (rolledBack.isPresent()) {
            return new Step.MarkDamaged(rolledBack.get());
        }
        return leader.filter(found -> found.membership().revision() == newest.revision())
                .map(found -> underLeader(reports, found))
                .or(() -> RollbackRules.whyReplaced(reports).map(Step.MarkDamaged::new))
                .orElseGet(Step.Run::new);
    }

    /**
     * Returns a member that would end if the feature level were raised to the lowest. This node must not start Raft
     * beside it, since it could be elected and would then raise the level.
     */
    private static Optional<NodeReport> memberBelowLowestLevel(MemberReports reports, Membership newest) {
        History own = reports.self().disk().history().orElseThrow();
        return reports.others().stream()
                .filter(other -> newest.isBelowLowestLevel()
                        && other.isIn(own)
                        && newest.member(other.id()).isPresent()
                        && other.supportedLevel() < Membership.LOWEST_FEATURE_LEVEL)
                .findFirst();
    }

    private static Step underLeader(MemberReports reports, NodeReport leader) {
        NodeReport self = reports.self();
        Peer peer = self.peer().orElseThrow();
        Optional<ClusterMember> row = leader.membership().member(self.id());
        if (row.isEmpty()) {
            return new Step.Refuse(
                    "node " + self.id() + " has been removed from the cluster. To bring it back, run \""
                            + addCommand(self) + "\" and start it again",
                    true);
        }
        if (leader.membership().admits(peer)) {
            return row.get().awaitsPromotion() ? new Step.RenewIncarnation() : new Step.Run();
        }
        boolean wasReplaced =
                self.membership().admits(peer) && !leader.configuration().contains(peer);
        return wasReplaced ? join(reports, leader, "another directory has replaced this one") : new Step.Run();
    }

    /**
     * Leaves a history that can have no quorum, since a majority of its voters is in another one. A directory that has
     * received nothing from its history has no reason to stay either.
     */
    private static Optional<Step> joinOtherHistory(MemberReports reports) {
        NodeReport self = reports.self();
        History own = self.disk().history().orElseThrow();
        List<NodeId> voters = self.membership().equals(Membership.NONE)
                ? self.listed()
                : self.membership().voters().stream().map(ClusterMember::id).toList();
        for (NodeReport leader : reports.leaders()) {
            History other = leader.disk().history().orElseThrow();
            long moved = voters.stream()
                    .filter(id ->
                            reports.of(id).filter(report -> report.isIn(other)).isPresent())
                    .count();
            boolean mayLeave = moved > voters.size() / 2 || (self.is(DiskState.Condition.INTACT) && !self.holdsData());
            if (mayLeave
                    && !leader.isIn(own)
                    && leader.membership().member(self.id()).isPresent()) {
                return Optional.of(join(reports, leader, "the other members are in history " + other.id()));
            }
        }
        return Optional.empty();
    }

    /** Heals only if a quorum works without this node, since its damaged files may hold the last copy of a write. */
    private static Step forDamaged(MemberReports reports) {
        DiskState disk = reports.self().disk();
        String damage = "the data directory is damaged: " + disk.damage();
        Optional<NodeReport> leader = reports.ownLeader()
                .or(() -> reports.self().holdsData() && disk.history().isPresent()
                        ? Optional.empty()
                        : onlyLeader(reports))
                .filter(found -> hasQuorum(reports, found));
        if (leader.isPresent()) {
            return joinIfMember(reports, leader.get(), damage);
        }
        return disk.history()
                .flatMap(own -> joinOtherHistory(reports))
                .orElseGet(
                        () -> new Step.Wait(damage + "; and there is no healthy majority to heal it from. " + RECOVER));
    }

    private Step forEmpty(MemberReports reports) throws CannotRun {
        reports.others().forEach(other -> used.remove(other.id()));
        reports.others().stream()
                .filter(other -> !other.is(DiskState.Condition.EMPTY))
                .forEach(other -> used.add(other.id()));
        Optional<NodeReport> leader = onlyLeader(reports);
        if (leader.isPresent()) {
            Step step = joinIfMember(reports, leader.get(), "the data directory is empty");
            return step instanceof Step.Join && !hasQuorum(reports, leader.get())
                    ? new Step.Wait("the data directory is empty; waiting to hear a majority of the voters of node "
                            + leader.get().id() + "'s cluster")
                    : step;
        }
        if (used.isEmpty()) {
            return founding.start(reports);
        }
        Optional<NodeReport> founder = reports.others().stream()
                .filter(other -> other.peer().filter(other.membership()::admits).isPresent()
                        && other.membership().revision() == 1
                        && !other.leads())
                .findFirst();
        if (founder.isPresent()) {
            return new Step.Wait(
                    "waiting for node " + founder.get().id() + " to start the cluster that it has founded");
        }
        if (!reports.leaders().isEmpty()) {
            return new Step.Wait("the data directory is empty, and the nodes " + used
                    + " form more than one cluster with the same raft.clusterId. Stop all but one of these clusters");
        }
        return new Step.Wait("the data directory is empty, and the nodes " + used
                + " belong to a cluster that has no leader now. " + RECOVER);
    }

    /** A leader goes on reporting that it leads for a moment after it has lost its majority. */
    private static boolean hasQuorum(MemberReports reports, NodeReport leader) {
        return leader.configuration()
                .isQuorum(reports.intactPeers(leader.disk().history().orElseThrow()));
    }

    private static Optional<NodeReport> onlyLeader(MemberReports reports) {
        List<NodeReport> leaders = reports.leaders();
        return leaders.size() == 1 ? Optional.of(leaders.get(0)) : Optional.empty();
    }

    private static Step joinIfMember(MemberReports reports, NodeReport leader, String why) {
        NodeReport self = reports.self();
        boolean isMember = leader.membership()
                .member(self.id())
                .filter(row -> !row.leaving())
                .isPresent();
        return isMember
                ? join(reports, leader, why)
                : new Step.Wait(why + ", and node " + self.id() + " is not a member of the cluster that node "
                        + leader.id() + " leads. To admit it, run \"" + addCommand(self) + "\"");
    }

    private static Step join(MemberReports reports, NodeReport member, String why) {
        return member.membership().featureLevel() > reports.self().supportedLevel()
                ? tooOld(reports.self(), member.membership())
                : new Step.Join(member, why);
    }

    private static Step tooOld(NodeReport self, Membership membership) {
        return new Step.Refuse("the cluster runs at feature level " + membership.featureLevel() + ", but release "
                + self.version() + " supports only level " + self.supportedLevel() + "; upgrade this node");
    }

    private static String addCommand(NodeReport self) {
        return ShellText.command("ns member add", self.node().toString());
    }
}
