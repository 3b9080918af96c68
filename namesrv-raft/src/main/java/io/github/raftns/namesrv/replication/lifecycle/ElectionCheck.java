package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Finds an election that only the pre-vote prevents. JRaft refuses the pre-vote of a voter that is not in its own last
 * configuration, although it would grant the vote. If the leader is lost while a voter lags behind a change, a healthy
 * majority could thus stay without a leader for ever.
 */
final class ElectionCheck {
    /** Leaves Raft the time for an ordinary election, and is also the pause between two attempts. */
    private static final int WAIT_ELECTION_TIMEOUTS = 3;

    private final Duration wait;
    private final MonotonicClock clock;
    private OptionalLong blockedSinceNanos = OptionalLong.empty();

    ElectionCheck(Duration electionTimeout, MonotonicClock clock) {
        this.wait = electionTimeout.multipliedBy(WAIT_ELECTION_TIMEOUTS);
        this.clock = clock;
    }

    /** Returns whether this node should stand for election now, without a pre-vote. */
    boolean mustStand(MemberReports reports) {
        if (!isBlocked(reports)) {
            blockedSinceNanos = OptionalLong.empty();
        } else if (blockedSinceNanos.isEmpty()) {
            blockedSinceNanos = OptionalLong.of(clock.nanoTime());
        } else if (clock.nanoTime() - blockedSinceNanos.getAsLong() >= wait.toNanos()) {
            blockedSinceNanos = OptionalLong.empty();
            return true;
        }
        return false;
    }

    private static boolean isBlocked(MemberReports reports) {
        NodeReport self = reports.self();
        Peer peer = self.peer().orElseThrow();
        if (reports.ownLeader().isPresent() || !hasVoter(self, peer)) {
            return false;
        }
        List<NodeReport> wouldVote = MembershipReconciler.runningPeers(reports).stream()
                .filter(voter -> hasVoter(self, voter))
                .flatMap(voter -> reports.of(voter).stream())
                .filter(voter -> voter.lastLog().compareTo(self.lastLog()) <= 0)
                .toList();
        // Of the voters with the same log only one stands, so that they do not split the votes.
        boolean isFirst = wouldVote.stream()
                .noneMatch(voter ->
                        voter.lastLog().equals(self.lastLog()) && voter.id().compareTo(self.id()) < 0);
        return isFirst
                && isQuorum(self, wouldVote.stream())
                && !isQuorum(self, wouldVote.stream().filter(voter -> hasVoter(voter, peer)));
    }

    private static boolean isQuorum(NodeReport candidate, Stream<NodeReport> voters) {
        return candidate
                .configuration()
                .isQuorum(voters.flatMap(voter -> voter.peer().stream()).toList());
    }

    private static boolean hasVoter(NodeReport report, Peer peer) {
        return report.configuration().voters().contains(peer)
                || report.configuration().formerVoters().contains(peer);
    }
}
