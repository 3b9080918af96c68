package io.github.raftns.client.call;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.cluster.History;
import io.github.raftns.client.cluster.Node;
import io.github.raftns.client.cluster.Transport;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one call from node to node until it has an answer or its deadline has passed. This class holds what reads and
 * writes share; {@link HedgedRead} and {@link RetriedWrite} decide which node comes next, and what follows when it is
 * slow.
 *
 * <pre>
 * event                          reaction
 * no connection yet              connect to the next node as well; the first connection takes the call
 * the connection ends            mark the node down; try another, if the subclass finds that safe
 * busy, behind, not the leader   try another node
 * all nodes were tried           back off and start a new round; late responses are still accepted
 * </pre>
 *
 * <p>Any thread. The object's own lock is held to decide, never while anything is sent or completed.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
abstract sealed class CallExecution permits HedgedRead, RetriedWrite {
    private static final Logger LOG = LoggerFactory.getLogger(CallExecution.class);

    /** One node may use a third of the call's timeout while others could be tried. */
    private static final int ATTEMPT_DIVISOR = 3;

    final Calls calls;
    final Call call;

    /** The nodes tried in this round. Guarded by this. */
    final List<Node> tried = new ArrayList<>(4);

    /** Guarded by this. */
    final InFlightAttempts inFlight = new InFlightAttempts();

    private final CompletableFuture<Reply> result = new CompletableFuture<>();
    private final long startNanos;
    private final long deadlineNanos;

    // guarded by this
    private final AttemptLog log = new AttemptLog();
    private History history;
    private int connecting;
    private int rounds;
    private boolean over;

    /** Bounds connecting and backing off, which have no deadline of their own; null until the call does either. */
    private Timers.Timer deadline;

    /** The reply to use if no node has a better one soon; null if there is none. */
    private Reply fallback;

    /** @param history of the cluster that the call starts in */
    CallExecution(Calls calls, Call call, History history) {
        this.calls = calls;
        this.call = call;
        this.startNanos = calls.clock().nanoTime();
        this.deadlineNanos = startNanos + call.timeout().toNanos();
        this.history = history;
    }

    final CompletableFuture<Reply> result() {
        return result;
    }

    // --- where reads and writes differ

    /** Returns the best node that is not in {@link #tried}, or null. Called with the lock held. */
    abstract Node selectNode();

    /** Whether another attempt is pointless although some time is left. */
    abstract boolean isTooLate(long leftNanos);

    /** Whether the call may continue in a cluster that has replaced the one it started in. */
    abstract boolean survivesClusterReplacement();

    /** Sends one attempt, if {@link #admit} allows it, and passes its outcome to {@link #onOutcome}. */
    abstract void send(Node node, Transport transport, boolean hedge);

    /** Returns the index that a node must have applied for this response to count. */
    abstract LogIndex requiredIndex(IncomingResponse response);

    /** Handles a response that answers the call, as a rule by {@link #accept}. */
    abstract void onAnswer(PendingAttempt attempt, IncomingResponse response, Stamp stamp);

    /**
     * Records what the accepted attempt shows about the speed of nodes.
     *
     * @param slower the attempts that were sent before it and are still unanswered
     */
    void onAccepted(PendingAttempt attempt, List<PendingAttempt> slower) {
        if (slower.isEmpty()) {
            attempt.node.answeredFirst();
        }
    }

    /** The node has not applied the required index; another attempt follows. */
    void onBehind(Node node) {}

    /** Reports a node that let an attempt time out to the health tracker. */
    void onTimeout(PendingAttempt attempt, String outcome) {
        calls.health().timedOut(attempt.node, attempt.sentNanos, attempt.timeout, outcome);
    }

    /** Handles an attempt that may have been executed, or may still be. */
    abstract void onUnknownOutcome(PendingAttempt attempt, String outcome);

    /** Whether an attempt that was given up may have changed the cluster's state. Called with the lock held. */
    abstract boolean earlierAttemptMayHaveApplied();

    /** Whether the call may have changed the cluster's state if it fails now. Called with the lock held. */
    abstract boolean mayHaveBeenApplied();

    // --- choosing a node

    /** Sends the call to the best node that was not tried in this round. */
    final void next() {
        next(false);
    }

    /** @param hedge whether to send although another node still has time to answer */
    final void next(boolean hedge) {
        long left = leftNanos();
        if (left <= 0 || isTooLate(left) || calls.isClosed()) {
            expire();
            return;
        }
        if (failIfClusterReplaced()) {
            return;
        }
        Node node;
        synchronized (this) {
            if (isOver() || (!hedge && inFlight.isAwaited())) {
                return;
            }
            node = selectNode();
            if (node != null) {
                tried.add(node);
                connecting++;
            } else if (connecting > 0 || inFlight.isAwaited()) {
                return; // their outcome continues the call
            }
        }
        if (node == null) {
            backOff(left);
            return;
        }
        Transport open = node.transport();
        if (open != null) {
            send(node, open, hedge);
            return;
        }
        node.connect().whenComplete((made, problem) -> {
            if (problem == null) {
                send(node, made, hedge);
            } else {
                onUnreachable(node, problem);
            }
        });
        armDeadline(left);
        calls.timers().after(Calls.HEAD_START, () -> onSlowConnect(hedge));
    }

    /** Ends a call that must not reach a cluster that has replaced its own, and returns whether it did. */
    final boolean failIfClusterReplaced() {
        if (survivesClusterReplacement() || isSameCluster()) {
            return false;
        }
        fail(Reason.NO_ANSWER, "the cluster was replaced by another one");
        return true;
    }

    /** A connection that takes longer than its head start races with the next node's. */
    private void onSlowConnect(boolean hedge) {
        boolean waits;
        synchronized (this) {
            waits = connecting > 0 && (hedge || !inFlight.isAwaited());
        }
        if (waits && !useFallback()) {
            next(hedge);
        }
    }

    private void onUnreachable(Node node, Throwable problem) {
        synchronized (this) {
            connecting--;
            note(node, problem.getMessage());
        }
        calls.health().markDown(node, problem.getMessage());
        next();
    }

    /** Ends the round: all nodes were tried, or none is usable. */
    private void backOff(long leftNanos) {
        if (useFallback()) {
            return;
        }
        int round;
        synchronized (this) {
            tried.clear();
            inFlight.forEach(late -> tried.add(late.node)); // skip nodes that have a request of this call in flight
            round = rounds++;
        }
        armDeadline(leftNanos);
        calls.backoff().backOff(this, round);
    }

    private void armDeadline(long leftNanos) {
        synchronized (this) {
            if (deadline != null || isOver()) {
                return;
            }
            deadline = calls.timers().after(Duration.ofNanos(leftNanos), this::expire);
        }
        calls.track(this);
        if (isOver()) {
            calls.untrack(this);
        }
    }

    /** Switches to the history of the cluster that answers now, and returns whether that is another one. */
    final synchronized boolean followCluster() {
        if (isSameCluster()) {
            return false;
        }
        history = calls.cluster().history();
        return true;
    }

    final synchronized History history() {
        return history;
    }

    @SuppressWarnings("ReferenceEquality") // each cluster has its own instance
    private synchronized boolean isSameCluster() {
        return history == calls.cluster().history();
    }

    // --- sending

    final long leftNanos() {
        return deadlineNanos - calls.clock().nanoTime();
    }

    /** The time that one node gets while others could be tried. */
    final long attemptShareNanos() {
        return call.timeout().toNanos() / ATTEMPT_DIVISOR;
    }

    /** Records the attempt as in flight, or returns false if it must not be sent. The caller holds the lock. */
    final boolean admit(PendingAttempt attempt, boolean hedge) {
        connecting--;
        if (isOver()) {
            return false;
        }
        if (!hedge && inFlight.isAwaited()) {
            tried.remove(attempt.node); // another node connected first; this one may still be tried
            return false;
        }
        inFlight.add(attempt);
        return true;
    }

    /** Returns a copy of the call's ext-fields, marked as those of a native client. */
    final SortedMap<String, String> requestFields() {
        SortedMap<String, String> fields = new TreeMap<>(call.fields());
        fields.put(ExtensionFields.REQUEST, "1");
        return fields;
    }

    // --- outcomes of attempts

    @SuppressWarnings("IllegalCatch") // a bug here must end the call, or its caller would wait for ever
    final void onOutcome(PendingAttempt attempt, IncomingResponse response, Throwable fault) {
        try {
            if (fault == null) {
                onResponse(attempt, response);
            } else {
                onTransportFailure(attempt, fault);
            }
        } catch (Throwable bug) {
            fail(Reason.NO_ANSWER, "internal error in the client: " + bug);
            LOG.error("event=call-failed {}", call.describe(), bug);
        }
    }

    private void onResponse(PendingAttempt attempt, IncomingResponse response) {
        Node node = attempt.node;
        Stamp stamp = calls.cluster().onResponse(node, response);
        switch (ReplyKind.of(call.kind(), response, stamp, requiredIndex(response))) {
            case ANSWER -> onAnswer(attempt, response, stamp);
            case UNABLE ->
                keepAsFallback(attempt, response, stamp, "code " + response.code() + ": " + response.remark());
            case BEHIND -> {
                onBehind(node);
                tryAnother(attempt, "behind, at index " + stamp.index());
            }
            case NOT_LEADER -> tryAnother(attempt, "no leader: " + response.remark());
            case BUSY -> {
                calls.selector().busy(node);
                tryAnother(attempt, "busy: " + response.remark());
            }
            case UNKNOWN -> onUnknownOutcome(attempt, "outcome unknown: " + response.remark());
            case FOREIGN -> {
                String what = response.code() == ResponseCode.OTHER_CLUSTER
                        ? "belongs to another cluster"
                        : "is not a raftns node";
                calls.health().markDown(node, "it " + what);
                tryAnother(attempt, what);
            }
        }
    }

    private void onTransportFailure(PendingAttempt attempt, Throwable fault) {
        Node node = attempt.node;
        String outcome = String.valueOf(fault.getMessage());
        RpcException.Kind kind = fault instanceof RpcException problem ? problem.kind() : RpcException.Kind.CLOSED;
        switch (kind) {
            case TIMED_OUT -> onTimeout(attempt, outcome);
            case CLOSED, NOT_CONNECTED -> calls.health().disconnected(node, outcome);
            case BACKLOGGED -> calls.selector().busy(node);
            case ALREADY_CLOSED -> {} // an idle connection that ended just now
        }
        if (fault instanceof RpcException problem && !problem.mayHaveBeenExecuted()) {
            tryAnother(attempt, outcome);
        } else {
            onUnknownOutcome(attempt, outcome);
        }
    }

    /** Completes the call with this response, unless it is over. */
    final void accept(PendingAttempt attempt, IncomingResponse response, Stamp stamp) {
        List<PendingAttempt> slower;
        Reply reply;
        synchronized (this) {
            slower = inFlight.before(attempt);
            if (isOver()) {
                return;
            }
            end();
            reply = reply(attempt, response, stamp);
        }
        try {
            onAccepted(attempt, slower);
        } finally {
            complete(reply); // the call is over, so nothing else would complete it
        }
    }

    /** Tries another node, and keeps this response in case none has a better one soon. */
    final void keepAsFallback(PendingAttempt attempt, IncomingResponse response, Stamp stamp, String outcome) {
        synchronized (this) {
            if (fallback == null || response.isSuccess()) {
                fallback = reply(attempt, response, stamp);
            }
        }
        tryAnother(attempt, outcome);
    }

    /** The caller holds the lock. */
    final boolean hasFallback() {
        return fallback != null;
    }

    /** The caller holds the lock. */
    private Reply reply(PendingAttempt attempt, IncomingResponse response, Stamp stamp) {
        long after = calls.clock().nanoTime() - startNanos;
        return new Reply(
                response, stamp, attempt.node.address(), earlierAttemptMayHaveApplied(), after, log.attempts());
    }

    final void tryAnother(PendingAttempt attempt, String outcome) {
        drop(attempt, outcome);
        next();
    }

    final synchronized void drop(PendingAttempt attempt, String outcome) {
        inFlight.remove(attempt);
        if (!attempt.isOverdue()) {
            note(attempt.node, outcome);
        }
    }

    /** Records an outcome for the call's error message. The caller holds the lock. */
    final void note(Node node, String outcome) {
        log.note(node.address(), Duration.ofNanos(calls.clock().nanoTime() - startNanos), outcome);
    }

    // --- completion

    /** Whether nobody waits for the call any more. */
    final synchronized boolean isOver() {
        if (!over && result.isDone()) {
            end(); // its caller cancelled it
        }
        return over;
    }

    /** The caller holds the lock. */
    private void end() {
        over = true;
        calls.ended();
        if (deadline != null) {
            deadline.cancel();
            calls.untrack(this);
        }
    }

    /** Ends a call that has run out of time, or whose client was closed. */
    final void expire() {
        if (useFallback()) {
            return;
        }
        if (calls.isClosed()) {
            fail(Reason.CLOSED, "the client was closed");
        } else {
            fail(Reason.NO_ANSWER, "no answer within " + call.timeout().toMillis() + " ms");
        }
    }

    /** Completes the call with the fallback reply, or returns false if there is none. */
    final boolean useFallback() {
        Reply reply;
        synchronized (this) {
            if (fallback == null) {
                return false;
            }
            if (isOver()) {
                return true;
            }
            end();
            reply = fallback;
        }
        complete(reply);
        return true;
    }

    private void complete(Reply reply) {
        History current = history();
        current.sawUpTo(reply.stamp().index());
        if (call.mayChangeRoutes()) {
            current.changedRoutes(call.touched(), reply.stamp().index());
        }
        result.complete(reply);
    }

    final void fail(Reason reason, String problem) {
        NameServerException failure;
        synchronized (this) {
            if (isOver()) {
                return;
            }
            end();
            inFlight.forEach(unanswered -> note(unanswered.node, "no answer"));
            String cause = calls.cluster().whyUnavailable();
            failure = new NameServerException(
                    reason,
                    call.describe() + ": " + problem + (cause.isEmpty() ? "" : ", " + cause),
                    mayHaveBeenApplied(),
                    log.attempts());
        }
        calls.counters().failures.increment();
        result.completeExceptionally(failure);
    }
}
