package io.github.raftns.client.call;

import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.cluster.History;
import io.github.raftns.client.cluster.Node;
import io.github.raftns.client.cluster.Transport;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;

/**
 * Executes a write on one node at a time, the leader first, and retries it on another node where that is safe. A
 * {@link Call.Kind#WRITE} is idempotent, so it is also retried after a timeout or another unknown outcome. A
 * {@link Call.Kind#WRITE_ONCE} fails at its first unknown outcome. A write is never hedged, and its result says whether
 * it may have been applied.
 *
 * <p>Any thread, under the locking rule of {@link CallExecution}.
 *
 * <p>A node that takes 300 ms is asked for its status. If it is silent, or after a third of the timeout, an idempotent
 * write goes elsewhere under the same sequence number, and the first reply counts.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
final class RetriedWrite extends CallExecution {
    /** A node that has not answered by then is probed. A write may take long, but must not wait for a hung node. */
    private static final Duration PROBE_AFTER = Duration.ofMillis(300);

    /** Whether the outcome of at least one attempt is unknown. Guarded by this. */
    private boolean outcomeUnknown;

    RetriedWrite(Calls calls, Call call, History history) {
        super(calls, call, history);
    }

    private boolean isIdempotent() {
        return call.kind() == Call.Kind.WRITE;
    }

    @Override
    Node selectNode() {
        return calls.selector().forWrite(tried);
    }

    /** Sending a write just before its deadline would only turn a certain failure into an unknown outcome. */
    @Override
    synchronized boolean isTooLate(long leftNanos) {
        return !mayHaveBeenApplied() && leftNanos < call.minTimeToSend().toNanos();
    }

    @Override
    boolean survivesClusterReplacement() {
        return false;
    }

    @Override
    void send(Node node, Transport transport, boolean hedge) {
        if (failIfClusterReplaced()) { // while the connection was being made
            return;
        }
        long left = Math.max(1, leftNanos());
        if (isTooLate(left)) {
            expire();
            return;
        }
        Duration timeout = Duration.ofNanos(isIdempotent() ? Math.min(left, attemptShareNanos()) : left);
        PendingAttempt attempt =
                new PendingAttempt(node, calls.cluster().awake().nanoTime(), timeout);
        synchronized (this) {
            if (!admit(attempt, hedge)) {
                return;
            }
        }
        calls.counters().attempts.increment();
        Timers.Timer slow = calls.timers().after(probeDelay(attempt), () -> onSlow(attempt));
        transport
                .send(OutgoingRequest.of(call.code(), requestFields(), call.body()), Duration.ofNanos(left))
                .whenComplete((response, fault) -> {
                    slow.cancel();
                    onOutcome(attempt, response, fault);
                });
    }

    private static Duration probeDelay(PendingAttempt attempt) {
        return PROBE_AFTER.compareTo(attempt.timeout) < 0 ? PROBE_AFTER : attempt.timeout;
    }

    /** Probes the node, and schedules the retry for the end of the attempt's timeout. */
    private void onSlow(PendingAttempt attempt) {
        calls.health().suspect(attempt.node);
        if (isIdempotent()) {
            calls.timers().after(attempt.timeout.minus(probeDelay(attempt)), () -> onOverdue(attempt));
        }
    }

    /**
     * Retries on another node, as soon as one responds. A late response is still accepted: if all nodes are slow, it will
     * be the first.
     */
    private void onOverdue(PendingAttempt attempt) {
        if (!isOver() && calls.selector().isAlone(attempt.node)) {
            calls.timers().after(PROBE_AFTER, () -> onOverdue(attempt));
            return;
        }
        synchronized (this) {
            if (isOver() || !inFlight.markOverdue(attempt)) {
                return;
            }
            outcomeUnknown = true;
            note(attempt.node, attempt.timeoutText());
        }
        onTimeout(attempt, attempt.timeoutText());
        next();
    }

    /** A follower may be waiting for the leader through no fault of its own, so it is only probed. */
    @Override
    void onTimeout(PendingAttempt attempt, String outcome) {
        if (calls.cluster().isLeader(attempt.node)) {
            super.onTimeout(attempt, outcome);
        } else {
            calls.health().suspect(attempt.node);
        }
    }

    @Override
    LogIndex requiredIndex(IncomingResponse response) {
        return LogIndex.NONE;
    }

    @Override
    void onAnswer(PendingAttempt attempt, IncomingResponse response, Stamp stamp) {
        followCluster(); // the response's index belongs in the history of the cluster that answers now
        accept(attempt, response, stamp);
    }

    @Override
    void onUnknownOutcome(PendingAttempt attempt, String outcome) {
        synchronized (this) {
            outcomeUnknown = true;
        }
        if (isIdempotent()) {
            tryAnother(attempt, outcome);
        } else {
            drop(attempt, outcome);
            fail(Reason.NO_ANSWER, "the outcome is unknown");
        }
    }

    @Override
    boolean earlierAttemptMayHaveApplied() {
        return outcomeUnknown;
    }

    @Override
    boolean mayHaveBeenApplied() {
        return outcomeUnknown || !inFlight.isEmpty();
    }
}
