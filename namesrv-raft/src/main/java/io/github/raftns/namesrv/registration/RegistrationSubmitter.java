package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.command.Arrival;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.controller.RegistrationDifference;
import io.github.raftns.namesrv.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Submits a changed registration to the leader through the {@link WriteSubmitter}, as a diff where possible. A broker
 * with thousands of topics usually changes one at a time, and reports its whole table to every node.
 *
 * <pre>
 * small diff ---> leader: the diff's base is still current ---> the leader's outcome
 *    ^     '----> leader: the base has changed
 *    |                |
 *    '-- differs -- this node catches up and diffs again ---- no difference ---> Unchanged
 *
 * large diff, new process, or the base always changed: send the whole table ---> the leader's outcome
 * </pre>
 *
 * <p>Thread-safe. Diffs are computed on workers.
 */
public final class RegistrationSubmitter {
    private static final int MAX_DIFF_ATTEMPTS = 3;

    /** The least time that a late request still gets. Brokers wait this much longer than the registration timeout. */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

    private final RouteViewHolder views;
    private final WriteSubmitter submitter;
    private final MonotonicClock clock;
    private final Executor workers;

    public RegistrationSubmitter(
            RouteViewHolder views, WriteSubmitter submitter, MonotonicClock clock, Executor workers) {
        this.views = views;
        this.submitter = submitter;
        this.clock = clock;
        this.workers = workers;
    }

    /** A registration that is being submitted. Used by one thread at a time. */
    interface Write {
        /** Returns the registration without the topics that are known to match the view it was last diffed against. */
        Registration changes();

        /**
         * Returns what the registration would change in this view.
         *
         * @throws CompletionException caused by a {@link BodyException} if there is no memory to parse it now
         */
        RegistrationDifference diff(RouteView view);

        /**
         * Returns the registration with its whole topic table.
         *
         * @throws CompletionException caused by a {@link BodyException} if there is no memory to parse it now
         */
        Registration whole();

        /** Returns when the reply is due. The broker times out soon after. */
        long deadlineNanos();

        /** Returns the hash by which other nodes may offer this registration to the leader, or null if it has none. */
        RegistrationHash hash();

        /** Returns what the leader must know of its arrival. */
        Arrival arrival();

        /** Returns false once the broker has disconnected or unregistered, so that the write is not retried. */
        boolean isWanted();

        /** Returns whether this node may acknowledge an unchanged registration without the leader. */
        boolean canAnswerLocally();

        /** Records that the whole registration is applied as of this revision, the last change to its broker name. */
        void markApplied(LogIndex revision);
    }

    private record TimedWrite(Write write, long deadlineNanos) {}

    /**
     * Submits the registration. The stage completes within the registration timeout, and by {@link Write#deadlineNanos}
     * unless that is less than a second away. It fails only on an internal error.
     *
     * @param difference the diff of {@link Write#changes} against this node's view
     */
    CompletionStage<Outcome> submit(Write write, RegistrationDifference difference) {
        long now = clock.nanoTime();
        long hold = submitter.limits().registrationTimeout().toNanos();
        long left = Math.min(hold, write.deadlineNanos() - now);
        long deadline = now + Math.max(left, MIN_TIMEOUT.toNanos());
        TimedWrite timed = new TimedWrite(write, deadline);
        return send(timed, difference, 1)
                .thenCompose(outcome -> retryIfOvertaken(timed, outcome))
                .exceptionally(RegistrationSubmitter::overloaded);
    }

    /** See {@link OvertakenRegistrations}. */
    private CompletionStage<Outcome> retryIfOvertaken(TimedWrite timed, Outcome outcome) {
        Write write = timed.write();
        return OvertakenRegistrations.isOvertaken(outcome) && !write.arrival().nativeBroker() && write.isWanted()
                ? catchUpAndRetry(timed, 1).thenCompose(next -> retryIfOvertaken(timed, next))
                : CompletableFuture.completedStage(outcome);
    }

    /** @param attempt 1 at first, and one more each time the diff's base turned out to be outdated */
    private CompletionStage<Outcome> send(TimedWrite timed, RegistrationDifference difference, int attempt) {
        Write write = timed.write();
        if (attempt > MAX_DIFF_ATTEMPTS || !difference.isSmall()) {
            return submitToLeader(
                    timed, new ControllerRequest.Register(write.whole(), null, write.hash(), write.arrival()));
        }
        return submitToLeader(
                        timed,
                        new ControllerRequest.Register(
                                difference.of(write.changes()), difference.base(), null, write.arrival()))
                .thenCompose(outcome -> {
                    if (outcome instanceof Outcome.Applied applied) {
                        write.markApplied(applied.index());
                    }
                    if (RegistrationOffers.mustBeSent(outcome)) {
                        return CompletableFuture.completedStage(outcome)
                                .thenComposeAsync(refused -> send(timed, difference, MAX_DIFF_ATTEMPTS + 1), workers);
                    }
                    return isOutOfDate(outcome)
                            ? catchUpAndRetry(timed, attempt + 1)
                            : CompletableFuture.completedStage(outcome);
                });
    }

    private CompletionStage<Outcome> submitToLeader(TimedWrite timed, ControllerRequest request) {
        return submitter.submit(request, timeLeft(timed), timed.write()::isWanted);
    }

    private static boolean isOutOfDate(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.BASE_MOVED;
    }

    private CompletionStage<Outcome> catchUpAndRetry(TimedWrite timed, int attempt) {
        return submitter
                .catchUp(timeLeft(timed))
                .handle((caughtUp, late) -> late == null ? attempt : MAX_DIFF_ATTEMPTS + 1)
                .thenComposeAsync(count -> diffAndSend(timed, count), workers);
    }

    private CompletionStage<Outcome> diffAndSend(TimedWrite timed, int attempt) {
        RouteView view = views.view();
        RegistrationDifference difference = timed.write().diff(view);
        if (difference.isEmpty() && timed.write().canAnswerLocally()) {
            timed.write().markApplied(difference.base().revision());
            return CompletableFuture.completedStage(
                    new Outcome.Unchanged(view.at().index()));
        }
        return send(timed, difference, attempt);
    }

    private Duration timeLeft(TimedWrite timed) {
        return Duration.ofNanos(Math.max(1, timed.deadlineNanos() - clock.nanoTime()));
    }

    private static Outcome overloaded(Throwable fault) {
        Throwable cause = Futures.cause(fault);
        if (cause instanceof RejectedExecutionException) {
            return new Outcome.Overloaded("workers");
        }
        if (cause instanceof BodyException) { // it was parsed once, so only memory can be lacking
            return new Outcome.Overloaded("memory for registrations");
        }
        throw fault instanceof CompletionException known ? known : new CompletionException(fault);
    }
}
