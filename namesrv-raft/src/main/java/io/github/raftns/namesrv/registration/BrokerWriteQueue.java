package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.controller.ControllerLimits;
import io.github.raftns.namesrv.controller.RegistrationDifference;
import io.github.raftns.namesrv.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Optional;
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
 * large diff, or the base changed at every attempt: send the whole table ---> the leader's outcome
 * </pre>
 *
 * <p>The small diffs of one broker are sent one at a time, and each is recomputed at the head of the queue, because the
 * leader can accept only one of several diffs with the same base. They keep their order unless one has waited for half
 * of its timeout. If the broker's queue is full, the outcome is {@link Outcome.Overloaded}.
 *
 * <p>Thread-safe. Diffs are computed on workers.
 */
public final class BrokerWriteQueue {
    private static final int MAX_DIFF_ATTEMPTS = 3;

    /** The least time that a late request still gets. Brokers wait this much longer than the registration timeout. */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

    private final RouteViewHolder views;
    private final WriteSubmitter submitter;
    private final MonotonicClock clock;
    private final Timers timers;
    private final Executor workers;
    private final PerBrokerQueue queues = new PerBrokerQueue(ControllerLimits.DEFAULT.waitingPerBroker());

    public BrokerWriteQueue(
            RouteViewHolder views, WriteSubmitter submitter, MonotonicClock clock, Timers timers, Executor workers) {
        this.views = views;
        this.submitter = submitter;
        this.clock = clock;
        this.timers = timers;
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
        BrokerSender broker = BrokerSender.of(write.changes().broker());
        boolean queued = difference.isSmall() || queues.any(broker); // a whole table must not overtake queued diffs
        CompletionStage<Outcome> outcome = queued ? enqueue(broker, timed, difference) : send(timed, difference, 1);
        return outcome.exceptionally(BrokerWriteQueue::overloaded);
    }

    private CompletionStage<Outcome> enqueue(BrokerSender broker, TimedWrite timed, RegistrationDifference difference) {
        Optional<CompletableFuture<Void>> entered = queues.enter(broker);
        if (entered.isEmpty()) {
            return CompletableFuture.completedStage(new Outcome.Overloaded("changes of one broker"));
        }
        CompletableFuture<Void> slot = entered.get();
        CompletionStage<Outcome> outcome =
                slot.isDone() ? slot.thenCompose(now -> send(timed, difference, 1)) : diffWhenFirst(slot, timed);
        return outcome.whenComplete((result, fault) -> queues.leave(broker, slot));
    }

    /** Waits for at most half of the time left. In a growing queue, every write would otherwise start too late. */
    private CompletionStage<Outcome> diffWhenFirst(CompletableFuture<Void> slot, TimedWrite timed) {
        Timers.Timer timer = timers.after(timeLeft(timed).dividedBy(2), () -> slot.complete(null));
        return slot.thenRun(timer::cancel).thenComposeAsync(now -> diffAndSend(timed, 1), workers);
    }

    /** @param attempt 1 at first, and one more each time the diff's base turned out to be outdated */
    private CompletionStage<Outcome> send(TimedWrite timed, RegistrationDifference difference, int attempt) {
        Write write = timed.write();
        if (attempt > MAX_DIFF_ATTEMPTS || !difference.isSmall()) {
            return submitToLeader(timed, new ControllerRequest.Register(write.whole(), null, write.hash()));
        }
        return submitToLeader(timed, new ControllerRequest.Register(difference.of(write.changes()), difference.base()))
                .thenCompose(outcome -> {
                    if (outcome instanceof Outcome.Applied applied) {
                        write.markApplied(applied.index());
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
        Throwable cause = fault instanceof CompletionException ? fault.getCause() : fault;
        if (cause instanceof RejectedExecutionException) {
            return new Outcome.Overloaded("workers");
        }
        if (cause instanceof BodyException) { // it was parsed once, so only memory can be lacking
            return new Outcome.Overloaded("memory for registrations");
        }
        throw fault instanceof CompletionException known ? known : new CompletionException(fault);
    }
}
