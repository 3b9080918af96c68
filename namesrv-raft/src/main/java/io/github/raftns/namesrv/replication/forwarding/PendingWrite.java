package io.github.raftns.namesrv.replication.forwarding;

import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Sends one write to the leader and retries it until it has a final outcome or its deadline passes. An attempt calls
 * the local {@link LeaderApi} if this node is the leader, forwards the write if another node is, and counts as
 * {@code NotLeader} if no leader is known.
 *
 * <pre>
 * outcome of an attempt                   next step
 * --------------------------------------  ---------------------------------------------------------
 * Applied, Unchanged                      complete; if forwarded, once this node has applied it too
 * Refused, Overloaded                     complete
 * NotLeader                               wait in the RetryScheduler, then attempt again
 * Unknown                                 the same if it is safe to retry; otherwise complete
 * none yet, and a new leader is elected   retry if that is safe; otherwise keep waiting
 * </pre>
 *
 * <p>When the deadline passes, no leader is known for too long, or the sender no longer wants the write, it completes
 * with the last outcome, or with {@code Unknown} if a response is outstanding.
 *
 * <p>At most one attempt is in flight. The result is completed once, by whichever thread is first.
 *
 * <p>An attempt gets 2 s if the request is {@linkplain RetryPolicy#isCheapToRepeat cheap to repeat}. Any other waits
 * until the deadline, unless the connection or the leader is lost.
 */
final class PendingWrite {
    private final WriteSubmitter.Ports ports;
    private final SubmitLimits limits;
    private final RetryScheduler retries;
    private final LeaderRequest request;
    private final Duration timeout;
    private final BooleanSupplier wanted;
    private final long deadlineNanos;
    private final boolean safeToRetry;
    private final CompletableFuture<Outcome> result = new CompletableFuture<>();

    /** The result if time runs out now: the last outcome, or {@code Unknown} while a response is outstanding. */
    private volatile Outcome outcomeOnTimeout =
            new Outcome.Overloaded("timed out before it could be sent to the leader");

    private volatile Outcome.Unknown lastUnknown;
    private volatile Timers.Timer timer;

    /** The forwarded attempt that has no response yet, or null. */
    private final AtomicReference<Forwarded> inFlight = new AtomicReference<>();

    /** One forwarded attempt. {@link #inFlight} compares it by identity. */
    private record Forwarded(NodeId leader, Term term) {}

    /** @param wanted whether the write may still take effect; checked before each attempt */
    PendingWrite(
            WriteSubmitter.Ports ports,
            SubmitLimits limits,
            RetryScheduler retries,
            LeaderRequest request,
            Duration timeout,
            BooleanSupplier wanted) {
        this.wanted = wanted;
        this.ports = ports;
        this.limits = limits;
        this.retries = retries;
        this.request = request;
        this.timeout = timeout;
        this.deadlineNanos = ports.clock().nanoTime() + timeout.toNanos();
        this.safeToRetry = RetryPolicy.isSafeToRetry(request);
    }

    CompletionStage<Outcome> start() {
        setTimer();
        attempt();
        return result.minimalCompletionStage().whenComplete((outcome, fault) -> timer.cancel());
    }

    void attempt() {
        if (result.isDone()) {
            return;
        }
        // After a process pause, the retry and the deadline fire at the same time.
        boolean isLate = ports.clock().nanoTime() - deadlineNanos >= 0;
        if (isLate || !wanted.getAsBoolean()) {
            result.complete(outcomeOnTimeout);
            return;
        }
        Leadership leadership = ports.leadership().current();
        Optional<Member> leader =
                leadership.leader().filter(member -> !member.id().equals(ports.self()));
        if (leadership.isLeader()) {
            expectResponse();
            ports.leaderApi()
                    .handle(request)
                    .whenComplete((outcome, fault) -> onOutcome(outcomeOrUnknown(outcome, fault), false));
        } else if (leader.isPresent()) {
            expectResponse();
            ports.metrics().forwarded();
            Forwarded forwarded = new Forwarded(leader.get().id(), leadership.term());
            inFlight.set(forwarded);
            retries.onForwarded(this);
            ports.forwarder().forward(leader.get(), request, attemptTimeout()).whenComplete((outcome, fault) -> {
                if (inFlight.compareAndSet(forwarded, null)) {
                    retries.onResponse(this);
                    onOutcome(outcomeOrUnknown(outcome, fault), true);
                }
            });
            // Check again, since a leader change before onForwarded would have missed this write.
            onLeaderChange(ports.leadership().current());
        } else {
            onOutcome(new Outcome.NotLeader(""), false);
        }
    }

    /** Stops waiting for the leader of a former term, which may hang or have restarted, once a leader is known. */
    void onLeaderChange(Leadership now) {
        Forwarded before = inFlight.get();
        boolean replaced = before != null
                && now.leader().isPresent()
                && !before.equals(new Forwarded(now.leader().get().id(), now.term()));
        if (safeToRetry && replaced && inFlight.compareAndSet(before, null)) {
            retries.onResponse(this);
            onOutcome(new Outcome.Unknown(before.leader() + " lost the leadership before it responded"), true);
        }
    }

    private void expectResponse() {
        outcomeOnTimeout = new Outcome.Unknown("no response from the leader within " + timeout.toMillis() + " ms");
    }

    private Duration attemptTimeout() {
        Duration left = timeLeft();
        boolean repeats = safeToRetry && RetryPolicy.isCheapToRepeat(request);
        return repeats && left.compareTo(limits.attemptTimeout()) > 0 ? limits.attemptTimeout() : left;
    }

    private Duration timeLeft() {
        return Duration.ofNanos(Math.max(1, deadlineNanos - ports.clock().nanoTime()));
    }

    /** The local leader and the forwarder never complete exceptionally. If one does anyway, the outcome is unknown. */
    private static Outcome outcomeOrUnknown(Outcome outcome, Throwable fault) {
        return fault == null ? outcome : new Outcome.Unknown("fault: " + fault);
    }

    private void onOutcome(Outcome outcome, boolean wasForwarded) {
        if (outcome instanceof Outcome.Success success) {
            if (wasForwarded) {
                awaitLocalApply(success);
            } else {
                result.complete(outcome);
            }
        } else if (outcome instanceof Outcome.NotLeader || (outcome instanceof Outcome.Unknown && safeToRetry)) {
            if (outcome instanceof Outcome.Unknown unknown) {
                lastUnknown = unknown;
            }
            // After an attempt with an unknown outcome, NotLeader is true only of the last attempt.
            outcomeOnTimeout = lastUnknown == null ? outcome : lastUnknown;
            retries.schedule(this);
            if (result.isDone()) {
                retries.cancel(this);
            }
        } else {
            result.complete(lastUnknown != null && coversOnlyThisAttempt(outcome) ? lastUnknown : outcome);
        }
    }

    /** Whether the outcome says that this attempt failed, but not whether an earlier one took effect. */
    private static boolean coversOnlyThisAttempt(Outcome outcome) {
        return outcome instanceof Outcome.Overloaded
                || (outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.SESSION_EXPIRED);
    }

    private void awaitLocalApply(Outcome.Success outcome) {
        LogIndex index = outcome.index();
        outcomeOnTimeout = new Outcome.Unknown("the leader applied it at " + index + ", but this node has not yet");
        ports.barrier()
                .await(new ReadPolicy.AtLeast(index.value()), timeLeft())
                .whenComplete((none, fault) -> result.complete(fault == null ? outcome : outcomeOnTimeout));
    }

    private void setTimer() {
        Duration left = timeLeft();
        timer = left.compareTo(limits.leaderTimeout()) > 0
                ? ports.timers().after(limits.leaderTimeout(), this::checkLeader)
                : ports.timers().after(left, this::giveUp);
    }

    private void checkLeader() {
        if (ports.leadership().current().leader().isEmpty()) {
            giveUp();
        } else if (!result.isDone()) {
            setTimer();
        }
    }

    private void giveUp() {
        retries.cancel(this);
        result.complete(outcomeOnTimeout);
    }
}
