package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches both directions of the links to the other members. A member that does not answer gets one log line a minute.
 * One that answers but never calls cannot reach this node, since every node calls every other in each round. A leader
 * would not notice that by itself: Raft needs only its own calls, while forwarded writes and reads need the others'.
 *
 * <p>{@link #onHello} may be called on any thread, the rest only on the lifecycle's.
 */
final class PeerLinks {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLinks.class);

    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

    /** A link counts as broken once it has failed for this many rounds and this many hello timeouts. */
    private static final int ROUNDS_MIN = 5;

    /** The warning waits this long, because a stale DNS cache can hide a node's new address for a shorter time. */
    private static final Duration WARN_AFTER = Duration.ofMinutes(1);

    private static final Duration HELLO_OVERDUE = IdleRounds.SKIP_FOR.multipliedBy(2);

    /** Counts rounds as well as time, so that a pause of this node does not make a link look broken. */
    private record Streak(long sinceNanos, int rounds) {}

    private final MonotonicClock clock;
    private final Duration brokenAfter;
    private final Map<NodeId, Streak> notCalling = new ConcurrentHashMap<>();
    private final Map<NodeId, Streak> notAnswering = new HashMap<>();
    private final Map<NodeId, Long> loggedNanos = new HashMap<>();

    PeerLinks(Duration electionTimeout, MonotonicClock clock) {
        this.clock = clock;
        this.brokenAfter =
                Collections.max(List.of(Duration.ofSeconds(1), electionTimeout)).multipliedBy(ROUNDS_MIN);
    }

    void onHello(NodeId sender) {
        notCalling.remove(sender);
    }

    /** Notes a round of a node whose runtime runs. */
    void update(MemberReports reports) {
        NodeReport self = reports.self();
        extend(notCalling, otherRunningPeers(reports).stream().map(Peer::id).toList());
        List<ClusterMember> silent = self.membership().members().stream()
                .filter(row ->
                        row.admission().isPresent() && reports.of(row.id()).isEmpty())
                .toList();
        extend(notAnswering, silent.stream().map(ClusterMember::id).toList());
        loggedNanos.values().removeIf(logged -> clock.nanoTime() - logged >= LOG_INTERVAL.toNanos());
        for (ClusterMember row : silent) {
            Streak streak = notAnswering.get(row.id());
            if (hasLasted(streak, brokenAfter) && loggedNanos.putIfAbsent(row.id(), clock.nanoTime()) == null) {
                LOG.warn(
                        "event=peer-down peer={} address={} seconds={}",
                        row.id(),
                        row.addresses().raft(),
                        TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - streak.sinceNanos()));
            }
        }
    }

    /** Returns whether a member has not called for longer than the rounds of an idle cluster explain. */
    boolean isHelloOverdue() {
        return notCalling.values().stream()
                .anyMatch(streak -> clock.nanoTime() - streak.sinceNanos() > HELLO_OVERDUE.toNanos());
    }

    /** Returns the line for {@code ns status} if some members have been unable to call this node for a minute. */
    Optional<String> warning(NodeReport self) {
        return Optional.of(unableToCall(WARN_AFTER))
                .filter(ids -> !ids.isEmpty())
                .map(ids -> "the members " + ids + " answer, but cannot call this node at "
                        + self.node().raft() + "; check the firewall and that address");
    }

    /** Returns who should lead instead, if no quorum can call this leader and the others are a quorum without it. */
    Optional<Peer> successor(MemberReports reports) {
        NodeReport self = reports.self();
        List<NodeId> unable = unableToCall(brokenAfter);
        List<Peer> able = MembershipReconciler.runningPeers(reports).stream()
                .filter(peer -> !unable.contains(peer.id()))
                .toList();
        return self.leads()
                        && !self.configuration().isQuorum(able)
                        && self.configuration().isQuorum(otherRunningPeers(reports))
                ? MembershipReconciler.successor(reports)
                : Optional.empty();
    }

    private List<NodeId> unableToCall(Duration least) {
        return notCalling.entrySet().stream()
                .filter(each -> hasLasted(each.getValue(), least))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static List<Peer> otherRunningPeers(MemberReports reports) {
        return MembershipReconciler.runningPeers(reports).stream()
                .filter(peer -> !peer.id().equals(reports.self().id()))
                .toList();
    }

    private void extend(Map<NodeId, Streak> streaks, List<NodeId> still) {
        streaks.keySet().retainAll(still);
        still.forEach(id -> streaks.merge(
                id,
                new Streak(clock.nanoTime(), 1),
                (known, first) -> new Streak(known.sinceNanos(), Math.min(ROUNDS_MIN, known.rounds() + 1))));
    }

    private boolean hasLasted(Streak streak, Duration least) {
        return streak.rounds() == ROUNDS_MIN && clock.nanoTime() - streak.sinceNanos() >= least.toNanos();
    }
}
