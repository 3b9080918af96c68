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
 * Brings a registration to the leader, without the topics that the leader knows as well as this node does: a broker with
 * thousands changes one at a time, and tells all nodes of it.
 *
 * <pre>
 * small difference -------> leader, whose state is the one it was made from ---> its word
 *    ^       '------------> leader, whose state is another
 *    |                         |
 *    '--- differs still ---- this node catches up and compares again --- nothing differs ---> Unchanged
 *
 * large difference, or the state was another each time: the whole table -------> its word
 * </pre>
 *
 * <p>Small differences of one broker go one after another, each compared when its turn has come: of those that are made
 * from the same state the leader can take only one (decision 66). Their order is kept as long as none has waited for
 * half of its time; when the line is full, the newcomer is {@link Outcome.Overloaded}.
 *
 * <p>Any thread; compares on the workers.
 */
public final class BrokerWriteQueue {
    private static final int MAX_DIFF_ATTEMPTS = 3;

    /** For one that was read too late: the hold is that much shorter than any broker's patience. */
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

    /** A registration on its way. Any thread, one at a time. */
    interface Write {
        /** Without what is known to be no difference from the view that it was last compared with. */
        Registration changes();

        /**
         * What it would change in this view.
         *
         * @throws CompletionException of a {@link BodyException} when there is no memory for it now
         */
        RegistrationDifference diff(RouteView view);

        /**
         * All of it.
         *
         * @throws CompletionException of a {@link BodyException} when there is no memory for it now
         */
        Registration whole();

        /** When it must have been answered, as its broker gives up soon after. */
        long deadlineNanos();

        /** Of a registration that other nodes may offer to the leader; null of any other. */
        RegistrationHash hash();

        /** Whether it may still come true. */
        boolean isWanted();

        /** Whether this node may say by itself that the registration stands. */
        boolean canAnswerLocally();

        /** The state has all of it since this entry, the last one that changed its broker's group. */
        void markApplied(LogIndex revision);
    }

    private record TimedWrite(Write write, long deadlineNanos) {}

    /**
     * Completes within the hold of registrations, by {@link Write#deadlineNanos} unless that is less than a second away, and
     * never exceptionally but by a fault.
     *
     * @param difference of the changes from what this node shows
     */
    CompletionStage<Outcome> submit(Write write, RegistrationDifference difference) {
        long now = clock.nanoTime();
        long hold = submitter.limits().registrationTimeout().toNanos();
        long left = Math.min(hold, write.deadlineNanos() - now);
        long deadline = now + Math.max(left, MIN_TIMEOUT.toNanos());
        TimedWrite timed = new TimedWrite(write, deadline);
        BrokerSender broker = BrokerSender.of(write.changes().broker());
        boolean queued = difference.isSmall() || queues.any(broker); // a whole table joins those that wait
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

    /** Waits for half of its time at most: in a line that only grows, each would get its turn when it is too late. */
    private CompletionStage<Outcome> diffWhenFirst(CompletableFuture<Void> slot, TimedWrite timed) {
        Timers.Timer timer = timers.after(timeLeft(timed).dividedBy(2), () -> slot.complete(null));
        return slot.thenRun(timer::cancel).thenComposeAsync(now -> diffAndSend(timed, 1), workers);
    }

    /** @param compared how often the state was another one, and once more */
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
        if (cause instanceof BodyException) { // its changes were readable, so all that it lacks is room
            return new Outcome.Overloaded("memory for registrations");
        }
        throw fault instanceof CompletionException known ? known : new CompletionException(fault);
    }
}
