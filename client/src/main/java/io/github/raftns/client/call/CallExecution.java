package io.github.raftns.client.call;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.api.Standing;
import io.github.raftns.client.cluster.History;
import io.github.raftns.client.cluster.Node;
import io.github.raftns.client.cluster.Transport;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.Marker;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.ResponseCode;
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
 * One call on its way: which nodes it was put to, and what comes next.
 *
 * <pre>
 * what happens                          read                            write
 * no connection yet                     the next node is connected to as well; the first connection takes it
 * no answer for longer than usual       put to another node too         waits
 * no answer within its part of the time the same; the node is doubted   put to another if that is safe
 * connection ends                       put to another; node left       put to another if that is safe; node left
 * busy, behind, does not lead           put to another
 * all were asked                        a short rest and a new round; late answers are welcome
 * </pre>
 *
 * <p>Any thread; the lock is held to decide, never while anything is sent or completed.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
final class CallExecution {
    private static final Logger LOG = LoggerFactory.getLogger(CallExecution.class);

    /** Of the deadline, what one node may use up while others could be asked. */
    private static final int ATTEMPT_PART = 3;
    /** Of an attempt, what a node may wait for the freshness asked of it: it must answer before it counts as hung. */
    private static final int PATIENCE_PART = 2;
    /** Times what is usual: a node that takes longer is worse than the others, and not only as slow as they are. */
    private static final int SLOWNESS_MAX = 3;
    /**
     * After which a node that has not answered a change is asked whether it is well. A change may take long and is never
     * put to two nodes at once, but nobody should wait for a node that hangs.
     */
    private static final Duration WRITE_DOUBT = Duration.ofMillis(300);

    private final Calls calls;
    private final Call call;
    private final CompletableFuture<Reply> result = new CompletableFuture<>();
    private final long startNanos;
    private final long deadlineNanos;

    // of the cluster that answers; guarded by this
    private History history;
    private ReadRequirement requirement;

    /** Of {@link HedgeTimer}. */
    private volatile long waitsSince;

    // guarded by this
    private final List<Node> tried = new ArrayList<>(4);
    private final InFlightAttempts unanswered = new InFlightAttempts();
    private int connecting;
    private int rounds;
    private boolean over;
    private boolean watched;
    /** For the parts of a call that have no deadline of their own; null until there was one. */
    private Timers.Timer deadline;

    /** It was sent at least once without any word of what became of it. */
    private boolean doubt;
    /** An answer to fall back on when no node has a better one soon; null when there is none. */
    private Reply spare;

    private final AttemptLog log = new AttemptLog();

    CallExecution(Calls calls, Call call) {
        this.calls = calls;
        this.call = call;
        this.startNanos = calls.clock().nanoTime();
        this.deadlineNanos = startNanos + call.timeout().toNanos();
        this.history = calls.cluster().history();
        this.requirement = new ReadRequirement(call, history);
    }

    CompletableFuture<Reply> result() {
        return result;
    }

    // --- whom to ask

    /** Puts the call to the best node that was not tried in this round. */
    void next() {
        next(false);
    }

    /** @param hedge another node has it already */
    private void next(boolean hedge) {
        long left = deadlineNanos - calls.clock().nanoTime();
        if (left <= 0 || isTooLate(left) || calls.isClosed()) {
            timeIsUp();
            return;
        }
        if (!isOfThisCluster() && call.kind() != Call.Kind.READ) {
            fail(Reason.NO_ANSWER, "the cluster was replaced by another one");
            return;
        }
        Node node;
        synchronized (this) {
            if (isOver() || (!hedge && unanswered.isAwaited())) {
                return;
            }
            node = call.kind() == Call.Kind.READ
                    ? calls.choice().forRead(tried, demand().index())
                    : calls.choice().forWrite(tried);
            if (node != null) {
                tried.add(node);
                connecting++;
            } else if (connecting > 0 || unanswered.isAwaited()) {
                return; // theirs is the next move
            }
        }
        if (node == null) {
            rest(left);
            return;
        }
        Transport open = node.wire();
        if (open != null) {
            send(node, open, hedge);
            return;
        }
        node.connect().whenComplete((made, problem) -> {
            if (problem == null) {
                send(node, made, hedge);
            } else {
                unreachable(node, problem);
            }
        });
        setTimer(left);
        calls.timers().after(Calls.HEAD_START, () -> stillConnecting(hedge));
    }

    /** Whether to send it now would only make its outcome unknown. */
    private synchronized boolean isTooLate(long leftNanos) {
        return call.kind() != Call.Kind.READ
                && !doubt
                && unanswered.isEmpty()
                && leftNanos < call.leastForAnAttempt().toNanos();
    }

    /** A connection that takes longer than its head start races with the next node's. */
    private void stillConnecting(boolean hedge) {
        boolean waits;
        synchronized (this) {
            waits = connecting > 0 && (hedge || !unanswered.isAwaited());
        }
        if (waits && !fallBack()) {
            next(hedge);
        }
    }

    private void unreachable(Node node, Throwable problem) {
        synchronized (this) {
            connecting--;
            note(node, problem.getMessage());
        }
        calls.cluster().leave(node, problem.getMessage());
        next(false);
    }

    /** All were tried, or there is nobody to ask. */
    private void rest(long leftNanos) {
        if (fallBack()) {
            return;
        }
        int round;
        synchronized (this) {
            tried.clear();
            unanswered.forEach(late -> tried.add(late.node)); // it has the call already
            round = rounds++;
        }
        setTimer(leftNanos);
        calls.waiting().rest(this, round);
    }

    private void setTimer(long leftNanos) {
        synchronized (this) {
            if (deadline != null || isOver()) {
                return;
            }
            deadline = calls.timers().after(Duration.ofNanos(leftNanos), this::timeIsUp);
        }
        calls.depend(this);
        if (isOver()) {
            calls.forget(this);
        }
    }

    // --- asking

    private void send(Node node, Transport transport, boolean hedge) {
        long left = Math.max(1, deadlineNanos - calls.clock().nanoTime());
        if (isTooLate(left)) {
            timeIsUp();
            return;
        }
        Duration patience = Duration.ofNanos(Math.min(left, patienceNanos(node)));
        PendingAttempt mine = new PendingAttempt(node, calls.cluster().awake().nanoTime(), patience);
        boolean watch;
        synchronized (this) {
            connecting--;
            if (isOver()) {
                return;
            }
            if (!hedge && unanswered.isAwaited()) {
                tried.remove(node); // another one was connected first; this one is as good as before
                return;
            }
            unanswered.add(mine);
            watch = call.kind() == Call.Kind.READ && !watched;
            watched |= watch;
        }
        calls.tally().attempts.increment();
        Timers.Timer doubtTimer = call.kind() == Call.Kind.READ
                ? () -> {}
                : calls.timers().after(shorter(WRITE_DOUBT, patience), () -> waitLong(mine));
        transport.send(request(node, patience), Duration.ofNanos(left)).whenComplete((answer, fault) -> {
            doubtTimer.cancel();
            settle(mine, answer, fault);
        });
        if (watch) {
            calls.impatience().watch(this);
        }
    }

    private long patienceNanos(Node node) {
        long part = call.timeout().toNanos() / ATTEMPT_PART;
        return switch (call.kind()) {
                // when all nodes are slow, asking another one makes them slower
            case READ -> Math.max(part, SLOWNESS_MAX * calls.cluster().pace().usualNanos());
            case WRITE -> calls.choice().isAlone(node) ? Long.MAX_VALUE : part;
            case WRITE_ONCE -> Long.MAX_VALUE; // nobody else may be asked
        };
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** The node is asked whether it is well, and the change put to another one if that takes too long. */
    private void waitLong(PendingAttempt mine) {
        calls.cluster().doubt(mine.node);
        if (call.kind() == Call.Kind.WRITE) {
            Duration more = mine.patience.minus(shorter(WRITE_DOUBT, mine.patience));
            calls.timers().after(more, () -> passOver(mine));
        }
    }

    /** The change has had its part of the time here. A late answer is welcome: where all take long, none is sooner. */
    private void passOver(PendingAttempt mine) {
        synchronized (this) {
            if (isOver() || !unanswered.passOver(mine)) {
                return;
            }
            doubt = true;
            note(mine.node, mine.silence());
        }
        silent(mine, mine.silence());
        next(false);
    }

    /** A follower that waits for the leader is silent for a reason that is not its own. */
    private void silent(PendingAttempt mine, String outcome) {
        if (call.kind() == Call.Kind.READ || calls.cluster().leads(mine.node)) {
            calls.cluster().silent(mine.node, mine.sentNanos, mine.patience, outcome);
        } else {
            calls.cluster().doubt(mine.node);
        }
    }

    /** What was seen of a cluster asks for nothing of the one that has replaced it. */
    private synchronized ReadRequirement demand() {
        if (!isOfThisCluster()) {
            history = calls.cluster().history();
            requirement = new ReadRequirement(call, history);
        }
        return requirement;
    }

    @SuppressWarnings("ReferenceEquality") // each is one of its kind
    private synchronized boolean isOfThisCluster() {
        return history == calls.cluster().history();
    }

    private OutgoingRequest request(Node node, Duration patience) {
        SortedMap<String, String> fields = new TreeMap<>(call.fields());
        fields.put(Marker.REQUEST, "1");
        if (call.kind() == Call.Kind.READ) {
            demand().addTo(fields, node.lastStamp().index(), patience.dividedBy(PATIENCE_PART));
        }
        return OutgoingRequest.of(call.code(), fields, call.body());
    }

    /**
     * It has waited longer than reads usually do. Comes again and again until every node that was asked has answered or was
     * found to be silent, also when somebody else has answered long ago.
     */
    void impatient() {
        List<PendingAttempt> overdue;
        boolean again;
        synchronized (this) {
            watched = false;
            if (unanswered.isEmpty()) {
                return;
            }
            overdue = unanswered.overdue(calls.cluster().awake().nanoTime());
            overdue.forEach(late -> note(late.node, late.silence()));
            again = !isOver() && spare == null && mayAskAnother(!overdue.isEmpty());
            watched = !isSettled();
        }
        fallBack();
        if (!isSettled()) {
            calls.impatience().watch(this);
        }
        if (again) {
            calls.tally().hedges.increment();
            next(true);
        }
        for (PendingAttempt late : overdue) {
            calls.cluster().silent(late.node, late.sentNanos, late.patience, late.silence());
        }
        if (!overdue.isEmpty()) {
            next(false); // when nobody else is left it goes round once more
        }
    }

    /**
     * To leave a node that is known to owe answers costs nothing: it is none the busier for it. Unless thousands wait for
     * theirs: then it may be this side that does not keep up, and would have twice as many answers to read.
     *
     * @param hung whether somebody has had his time
     */
    private boolean mayAskAnother(boolean hung) {
        Node other = calls.choice().best(tried);
        return other != null
                && (hung
                        || (unanswered.isStuck()
                                && other.standing().isBetterThan(Standing.SILENT)
                                && !calls.isCrowded())
                        || calls.budget().take());
    }

    /** Whether nobody waits for it, and nothing can be learnt of it any more. */
    synchronized boolean isSettled() {
        return isOver() && !unanswered.isAwaited();
    }

    // --- outcomes

    @SuppressWarnings("IllegalCatch") // a fault of ours ends the call that met it: nobody else would ever do so
    private void settle(PendingAttempt mine, IncomingResponse answer, Throwable fault) {
        try {
            if (fault == null) {
                answered(mine, answer);
            } else {
                broken(mine, fault);
            }
        } catch (Throwable ours) {
            fail(Reason.NO_ANSWER, "a fault of the client: " + ours);
            LOG.error("event=call-failed {}", call.words(), ours);
        }
    }

    private void answered(PendingAttempt mine, IncomingResponse answer) {
        Node node = mine.node;
        Stamp stamp = calls.cluster().answered(node, answer);
        ReplyKind verdict = ReplyKind.of(call.kind(), answer, stamp, demand().of(answer));
        switch (verdict) {
            case ANSWER -> take(mine, answer, stamp);
            case UNABLE -> keep(mine, answer, stamp, "code " + answer.code() + ": " + answer.remark());
            case BEHIND -> {
                askToCatchUp(node);
                elsewhere(mine, "behind, at index " + stamp.index());
            }
            case NOT_LEADER -> elsewhere(mine, "no leader: " + answer.remark());
            case BUSY -> {
                calls.choice().busy(node);
                elsewhere(mine, "busy: " + answer.remark());
            }
            case UNKNOWN -> unknown(mine, "outcome unknown: " + answer.remark());
            case FOREIGN -> {
                String what = answer.code() == ResponseCode.OTHER_CLUSTER
                        ? "belongs to another cluster"
                        : "answers as no node of raftns does";
                calls.cluster().leave(node, "it " + what);
                elsewhere(mine, what);
            }
        }
    }

    /** It was not told how far it must be, and may be there in a moment. */
    private synchronized void askToCatchUp(Node node) {
        if (demand().insist()) {
            tried.remove(node);
        }
    }

    private void take(PendingAttempt mine, IncomingResponse answer, Stamp stamp) {
        boolean read = call.kind() == Call.Kind.READ;
        if (read && calls.cluster().isAdrift(stamp) && hasBetterThan(Standing.ADRIFT)) {
            keep(mine, answer, stamp, "has no leader");
            return;
        }
        List<PendingAttempt> slower;
        Reply reply;
        synchronized (this) {
            slower = unanswered.before(mine);
            if (isOver()) {
                return;
            }
            end();
            reply = reply(mine, answer, stamp);
        }
        try {
            learnFrom(mine, slower);
        } finally {
            conclude(reply); // nobody else would: it is over
        }
    }

    /** @param slower nodes that were asked before, and have not answered */
    private void learnFrom(PendingAttempt mine, List<PendingAttempt> slower) {
        boolean read = call.kind() == Call.Kind.READ;
        if (read) {
            calls.cluster().pace().answered(calls.cluster().awake().nanoTime() - mine.sentNanos);
        }
        if (slower.isEmpty()) {
            mine.node.keptUp();
        } else if (read) {
            calls.tally().hedgesWon.increment();
            slower.forEach(outrun -> calls.cluster().outrun(outrun.node, outrun.sentNanos));
        }
    }

    /** Guarded by this. */
    private Reply reply(PendingAttempt mine, IncomingResponse answer, Stamp stamp) {
        long after = calls.clock().nanoTime() - startNanos;
        return new Reply(answer, stamp, mine.node.address(), doubt, after, log.attempts());
    }

    private synchronized boolean hasBetterThan(Standing standing) {
        Node other = calls.choice().best(tried);
        return other != null && other.standing().isBetterThan(standing);
    }

    /** Good enough if no other node has a better one soon. */
    private void keep(PendingAttempt mine, IncomingResponse answer, Stamp stamp, String outcome) {
        synchronized (this) {
            if (spare == null || answer.isSuccess()) {
                spare = reply(mine, answer, stamp);
            }
        }
        elsewhere(mine, outcome);
    }

    /** It may have been executed, or may be yet. */
    private void unknown(PendingAttempt mine, String outcome) {
        synchronized (this) {
            doubt = call.kind() != Call.Kind.READ;
        }
        if (call.kind() == Call.Kind.WRITE_ONCE) {
            drop(mine, outcome);
            fail(Reason.NO_ANSWER, "the outcome is unknown");
        } else {
            elsewhere(mine, outcome);
        }
    }

    private void broken(PendingAttempt mine, Throwable fault) {
        Node node = mine.node;
        String outcome = String.valueOf(fault.getMessage());
        RpcException.Kind kind = fault instanceof RpcException problem ? problem.kind() : RpcException.Kind.CLOSED;
        switch (kind) {
            case TIMED_OUT -> silent(mine, outcome);
            case CLOSED, NOT_CONNECTED -> calls.cluster().disconnected(node, outcome);
            case BACKLOGGED -> calls.choice().busy(node);
            case ALREADY_CLOSED -> {} // an idle connection that ended just now
        }
        if (fault instanceof RpcException problem && !problem.mayHaveBeenExecuted()) {
            elsewhere(mine, outcome);
        } else {
            unknown(mine, outcome);
        }
    }

    private void elsewhere(PendingAttempt mine, String outcome) {
        drop(mine, outcome);
        next(false);
    }

    private synchronized void drop(PendingAttempt mine, String outcome) {
        unanswered.remove(mine);
        if (!mine.isOverdue()) {
            note(mine.node, outcome);
        }
    }

    /** Guarded by this. */
    private void note(Node node, String outcome) {
        log.note(node.address(), Duration.ofNanos(calls.clock().nanoTime() - startNanos), outcome);
    }

    // --- the end

    /** Whether nobody waits for the call any more. */
    synchronized boolean isOver() {
        if (!over && result.isDone()) {
            end(); // its caller cancelled it
        }
        return over;
    }

    /** Guarded by this. */
    private void end() {
        over = true;
        calls.ended();
        if (deadline != null) {
            deadline.cancel();
            calls.forget(this);
        }
    }

    private void timeIsUp() {
        if (fallBack()) {
            return;
        }
        if (calls.isClosed()) {
            fail(Reason.CLOSED, "the client was closed");
        } else {
            fail(Reason.NO_ANSWER, "no answer within " + call.timeout().toMillis() + " ms");
        }
    }

    /** @return false when there is no answer to fall back on */
    private boolean fallBack() {
        Reply reply;
        synchronized (this) {
            if (spare == null) {
                return false;
            }
            if (isOver()) {
                return true;
            }
            end();
            reply = spare;
        }
        conclude(reply);
        return true;
    }

    private void conclude(Reply reply) {
        History shown;
        synchronized (this) {
            shown = history;
        }
        shown.sawUpTo(reply.stamp().index());
        if (call.mayChangeRoutes()) {
            shown.changedRoutes(call.touched(), reply.stamp().index());
        }
        result.complete(reply);
    }

    void fail(Reason reason, String problem) {
        NameServerException failure;
        synchronized (this) {
            if (isOver()) {
                return;
            }
            end();
            unanswered.forEach(silent -> note(silent.node, "no answer"));
            String plight = calls.cluster().plight();
            failure = new NameServerException(
                    reason,
                    call.words() + ": " + problem + (plight.isEmpty() ? "" : ", " + plight),
                    doubt || (call.kind() != Call.Kind.READ && !unanswered.isEmpty()),
                    log.attempts());
        }
        calls.tally().failures.increment();
        result.completeExceptionally(failure);
    }

    long waitsSince() {
        return waitsSince;
    }

    void waitsSince(long nanos) {
        waitsSince = nanos;
    }
}
