package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.MemberRole;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves Raft's configuration towards the replicated membership, on the leader. Each round takes at most one step,
 * chosen from the present state alone, so a new leader continues where the last one stopped:
 *
 * <ol>
 *   <li>raise the feature level of old data to the lowest that this release runs;
 *   <li>record new addresses, and admit the new incarnations of members;
 *   <li>change Raft's configuration, old incarnations out and new ones in at once;
 *   <li>delete the rows of leaving members that Raft no longer counts;
 *   <li>mark a new history as established once a majority of its voters has joined.
 * </ol>
 *
 * <p>Silence alone never removes a member. The lifecycle's thread owns the state.
 */
final class MembershipReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipReconciler.class);

    /** An incarnation must be silent this long before one elsewhere replaces it, or two could replace each other. */
    private static final int SILENT_ELECTION_TIMEOUTS = 10;

    private final RaftRuntime runtime;
    private final Duration silence;
    private final MonotonicClock clock;
    private final Runnable progressed;
    private final Map<Peer, Long> silentSinceNanos = new HashMap<>();
    private volatile boolean busy;

    /** @param progressed asks for the next round soon; called on any thread */
    MembershipReconciler(RaftRuntime runtime, Duration electionTimeout, MonotonicClock clock, Runnable progressed) {
        this.runtime = runtime;
        this.silence = electionTimeout.multipliedBy(SILENT_ELECTION_TIMEOUTS);
        this.clock = clock;
        this.progressed = progressed;
    }

    void reconcile(MemberReports reports) {
        NodeReport self = reports.self();
        trackSilence(reports);
        if (busy || !self.leads() || self.configuration().isChanging()) {
            return;
        }
        Membership membership = self.membership();
        List<ClusterMember> updated =
                membership.members().stream().map(row -> update(row, reports)).toList();
        if (membership.isBelowLowestLevel()) {
            propose(membership.withFeatureLevel(Membership.LOWEST_FEATURE_LEVEL));
        } else if (!updated.equals(membership.members())) {
            propose(membership.withMembers(updated));
        } else if (!reconfigure(reports)) {
            finish(reports).ifPresent(this::propose);
        }
    }

    private void trackSilence(MemberReports reports) {
        List<Peer> silent = reports.self().membership().members().stream()
                .flatMap(row -> row.peer().stream())
                .filter(peer -> reports.of(peer).isEmpty())
                .toList();
        silentSinceNanos.keySet().retainAll(silent);
        silent.forEach(peer -> silentSinceNanos.putIfAbsent(peer, clock.nanoTime()));
    }

    private ClusterMember update(ClusterMember row, MemberReports reports) {
        Optional<NodeReport> admitted = row.peer().flatMap(reports::of);
        if (admitted.isPresent()) {
            return row.at(admitted.get().node());
        }
        // Include the leader's own report: its directory may have come back before its replacement became a voter.
        return reports.all()
                .filter(report -> !row.leaving() && mayReplace(report, row, reports.self()))
                .findFirst()
                .map(report -> admit(row, report, reports.self().configuration()))
                .orElse(row);
    }

    private boolean mayReplace(NodeReport candidate, ClusterMember row, NodeReport leader) {
        if (!candidate.id().equals(row.id())
                || candidate.raft().isEmpty()
                || !candidate.isIn(leader.disk().history().orElseThrow())) {
            return false;
        }
        Peer peer = candidate.peer().orElseThrow();
        if (candidate.membership().admits(peer) && !leader.configuration().contains(peer)) {
            return false; // a replaced directory that has come back; its node will set it aside
        }
        // Two processes cannot listen on one address, so the former incarnation is certainly gone from there.
        return row.peer().isEmpty()
                || candidate.node().raft().equals(row.addresses().raft())
                || clock.nanoTime() - silentSinceNanos.get(row.peer().get()) >= silence.toNanos();
    }

    private static ClusterMember admit(ClusterMember row, NodeReport candidate, RaftConfiguration configuration) {
        Peer peer = candidate.peer().orElseThrow();
        MemberRole role = configuration.learners().contains(peer) ? MemberRole.REPLICA : row.role();
        return new ClusterMember(
                candidate.node(),
                row.role(),
                Optional.of(new ClusterMember.Admission(peer.incarnation(), role)),
                false);
    }

    /** Returns whether it has begun a change or a transfer. */
    private boolean reconfigure(MemberReports reports) {
        NodeReport self = reports.self();
        Set<Peer> running = runningPeers(reports);
        RaftConfiguration target = target(self.membership(), self.configuration(), running);
        if (target.equals(self.configuration()) || !target.isQuorum(running)) {
            return false;
        }
        if (!target.voters().contains(self.peer().orElseThrow())) {
            successor(reports).ifPresent(runtime::transferLeadership);
            return true;
        }
        busy = true;
        runtime.reconfigure(target).whenComplete((done, failure) -> {
            busy = false;
            if (failure == null) {
                LOG.info(
                        "event=raft-configuration voters={} replicas={}", ids(target.voters()), ids(target.learners()));
                progressed.run();
            } else {
                LOG.info(
                        "Raft's configuration was not changed, and the change will be repeated: {}",
                        failure.getMessage());
            }
        });
        return true;
    }

    private static RaftConfiguration target(Membership membership, RaftConfiguration current, Set<Peer> running) {
        Set<Peer> voters = new HashSet<>();
        Set<Peer> learners = new HashSet<>();
        for (ClusterMember row : membership.members()) {
            if (row.leaving()) {
                continue;
            }
            Optional<Peer> newcomer = row.peer().filter(running::contains);
            if (newcomer.isPresent()) {
                (row.admission().orElseThrow().role() == MemberRole.VOTER ? voters : learners).add(newcomer.get());
            } else {
                current.peerOf(row.id())
                        .ifPresent(held -> (current.voters().contains(held) ? voters : learners).add(held));
            }
        }
        return RaftConfiguration.of(voters, learners);
    }

    private static Optional<Membership> finish(MemberReports reports) {
        Membership membership = reports.self().membership();
        RaftConfiguration configuration = reports.self().configuration();
        if (!membership.established()
                && configuration.voters().size() > membership.voters().size() / 2) {
            return Optional.of(membership.markedEstablished());
        }
        return membership.members().stream()
                .filter(row ->
                        row.leaving() && configuration.peerOf(row.id()).isEmpty() && allKnowConfiguration(reports))
                .findFirst()
                .map(row -> membership.without(row.id()));
    }

    private void propose(Membership next) {
        busy = true;
        runtime.propose(new ChangeMembership(next), Optional.empty()).whenComplete((outcome, failure) -> {
            busy = false;
            if (failure == null && outcome.isSuccess()) {
                progressed.run();
            } else {
                LOG.info("the membership was not changed, and the change will be repeated: {}", outcome, failure);
            }
        });
    }

    /** Returns the peers of the leader's history whose runtime runs. */
    static Set<Peer> runningPeers(MemberReports reports) {
        History history = reports.self().disk().history().orElseThrow();
        return reports.all()
                .filter(report -> report.isIn(history) && report.raft().isPresent())
                .flatMap(report -> report.peer().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the running voter with the newest log, other than the leader and the members that are leaving. */
    static Optional<Peer> successor(MemberReports reports) {
        NodeReport leader = reports.self();
        return leader.membership().voters().stream()
                .flatMap(row -> row.peer().stream())
                .filter(peer -> !peer.id().equals(leader.id())
                        && leader.configuration().voters().contains(peer))
                .flatMap(peer -> reports.of(peer).stream())
                .filter(report -> report.raft().isPresent())
                .max(Comparator.comparing(NodeReport::lastLog))
                .flatMap(NodeReport::peer);
    }

    /** Returns whether all running voters have the last configuration, without which they may refuse to vote. */
    static boolean allKnowConfiguration(MemberReports reports) {
        RaftConfiguration configuration = reports.self().configuration();
        return !configuration.isChanging()
                && configuration.voters().stream()
                        .flatMap(peer -> reports.of(peer).stream())
                        .filter(report -> report.raft().isPresent())
                        .allMatch(report -> report.configuration().equals(configuration));
    }

    private static List<NodeId> ids(Set<Peer> peers) {
        return peers.stream().map(Peer::id).sorted().toList();
    }
}
