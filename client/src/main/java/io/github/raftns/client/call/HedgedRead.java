package io.github.raftns.client.call;

import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.cluster.History;
import io.github.raftns.client.cluster.Node;
import io.github.raftns.client.cluster.Transport;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/**
 * Executes a read, and sends it to a further node (a hedge) when the first takes longer than reads usually do. The
 * first response that is fresh enough wins. A node that lets its attempt time out is also reported to the health
 * tracker. The answer of a node without a leader is used only if no healthier node answers soon.
 *
 * <p>Any thread, under the locking rule of {@link CallExecution}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
final class HedgedRead extends CallExecution {
    /** A node may wait half of an attempt's timeout to catch up: it must respond before it counts as hung. */
    private static final int CATCH_UP_DIVISOR = 2;

    /** A node that takes more than this many times the usual latency is slower than the others. */
    private static final int SLOWNESS_MAX = 3;

    // guarded by this
    private ReadRequirement requirement;
    private boolean inHedgeTimer;

    /** When it last entered the queue of the {@link HedgeTimer}. */
    private volatile long waitsSince;

    HedgedRead(Calls calls, Call call, History history) {
        super(calls, call, history);
        this.requirement = new ReadRequirement(call, history);
    }

    @Override
    Node selectNode() {
        return calls.selector().forRead(tried, requirement().index());
    }

    @Override
    boolean isTooLate(long leftNanos) {
        return false;
    }

    @Override
    boolean survivesClusterReplacement() {
        return true;
    }

    /** Indexes seen in one cluster require nothing of the cluster that has replaced it. */
    private synchronized ReadRequirement requirement() {
        if (followCluster()) {
            requirement = new ReadRequirement(call, history());
        }
        return requirement;
    }

    @Override
    void send(Node node, Transport transport, boolean hedge) {
        long left = Math.max(1, leftNanos());
        Duration timeout = Duration.ofNanos(Math.min(left, attemptTimeoutNanos()));
        PendingAttempt attempt =
                new PendingAttempt(node, calls.cluster().awake().nanoTime(), timeout);
        boolean enqueue;
        synchronized (this) {
            if (!admit(attempt, hedge)) {
                return;
            }
            enqueue = !inHedgeTimer;
            inHedgeTimer = true;
        }
        calls.counters().attempts.increment();
        SortedMap<String, String> fields = requestFields();
        requirement().addTo(fields, node.lastStamp().index(), timeout.dividedBy(CATCH_UP_DIVISOR));
        transport
                .send(OutgoingRequest.of(call.code(), fields, call.body()), Duration.ofNanos(left))
                .whenComplete((response, fault) -> onOutcome(attempt, response, fault));
        if (enqueue) {
            calls.hedgeTimer().watch(this);
        }
    }

    /** Grows with the usual latency: when all nodes are slow, trying another one makes them slower. */
    private long attemptTimeoutNanos() {
        return Math.max(
                attemptShareNanos(), SLOWNESS_MAX * calls.cluster().latencies().p95Nanos());
    }

    // --- hedging

    /**
     * Called when the read has waited longer than usual. It is called again until every attempt has a response or has
     * timed out, even if another node has answered long ago.
     */
    void onHedgeDelay() {
        List<PendingAttempt> overdue;
        boolean hedge;
        synchronized (this) {
            inHedgeTimer = false;
            if (inFlight.isEmpty()) {
                return;
            }
            overdue = inFlight.overdue(calls.cluster().awake().nanoTime());
            overdue.forEach(late -> note(late.node, late.timeoutText()));
            hedge = !isOver() && !hasFallback() && mayHedge(!overdue.isEmpty());
            inHedgeTimer = !isSettled();
        }
        useFallback();
        if (!isSettled()) {
            calls.hedgeTimer().watch(this);
        }
        if (hedge) {
            calls.counters().hedges.increment();
            next(true);
        }
        for (PendingAttempt late : overdue) {
            onTimeout(late, late.timeoutText());
        }
        if (!overdue.isEmpty()) {
            next(); // starts a new round if no other node remains
        }
    }

    /**
     * Moving away from a node that is known to be unresponsive takes nothing from the budget, since it adds no load.
     * That does not hold while thousands of calls wait: the client itself may then be too slow, and would have twice as
     * many responses to read.
     *
     * @param timedOut whether an attempt has just timed out
     */
    private boolean mayHedge(boolean timedOut) {
        Node other = calls.selector().best(tried);
        return other != null
                && (timedOut
                        || (inFlight.isStuck()
                                && other.health().isBetterThan(NodeHealth.SILENT)
                                && !calls.isUnderPressure())
                        || calls.budget().take());
    }

    /** Whether the call is over and no attempt can still time out. */
    synchronized boolean isSettled() {
        return isOver() && !inFlight.isAwaited();
    }

    long waitsSince() {
        return waitsSince;
    }

    void waitsSince(long nanos) {
        waitsSince = nanos;
    }

    // --- outcomes of attempts

    @Override
    LogIndex requiredIndex(IncomingResponse response) {
        return requirement().of(response);
    }

    @Override
    void onAnswer(PendingAttempt attempt, IncomingResponse response, Stamp stamp) {
        if (calls.health().isLeaderless(stamp) && hasUntriedBetterThan(NodeHealth.NO_LEADER)) {
            keepAsFallback(attempt, response, stamp, "has no leader");
        } else {
            accept(attempt, response, stamp);
        }
    }

    private synchronized boolean hasUntriedBetterThan(NodeHealth health) {
        Node other = calls.selector().best(tried);
        return other != null && other.health().isBetterThan(health);
    }

    @Override
    void onAccepted(PendingAttempt attempt, List<PendingAttempt> slower) {
        calls.cluster().latencies().answered(calls.cluster().awake().nanoTime() - attempt.sentNanos);
        super.onAccepted(attempt, slower);
        if (!slower.isEmpty()) {
            calls.counters().hedgesWon.increment();
            slower.forEach(loser -> calls.health().lostHedge(loser.node, loser.sentNanos));
        }
    }

    /** A node that was not sent the required index may reach it in a moment, so it may be tried again. */
    @Override
    synchronized void onBehind(Node node) {
        if (requirement().insist()) {
            tried.remove(node);
        }
    }

    @Override
    void onUnknownOutcome(PendingAttempt attempt, String outcome) {
        tryAnother(attempt, outcome);
    }

    @Override
    boolean earlierAttemptMayHaveApplied() {
        return false;
    }

    @Override
    boolean mayHaveBeenApplied() {
        return false;
    }
}
