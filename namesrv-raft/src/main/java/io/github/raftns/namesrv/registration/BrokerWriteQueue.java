package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.controller.ControllerLimits;
import io.github.raftns.namesrv.controller.RegistrationDifference;
import io.github.raftns.namesrv.handler.HandlerDependencies;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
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
final class BrokerWriteQueue {
    private static final int MAX_DIFF_ATTEMPTS = 3;

    /** For one that was read too late: the hold is that much shorter than any broker's patience. */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

    private final HandlerDependencies handlerContext;
    private final PerBrokerQueue queues = new PerBrokerQueue(ControllerLimits.DEFAULT.waitingPerBroker());

    BrokerWriteQueue(HandlerDependencies handlerContext) {
        this.handlerContext = handlerContext;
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
    CompletionStage<Outcome> submit(Write errand, RegistrationDifference difference) {
        long now = handlerContext.clock().nanoTime();
        long hold = handlerContext.submitter().limits().registrationTimeout().toNanos();
        long left = Math.min(hold, errand.deadlineNanos() - now);
        long deadline = now + Math.max(left, MIN_TIMEOUT.toNanos());
        TimedWrite way = new TimedWrite(errand, deadline);
        BrokerSender broker = BrokerSender.of(errand.changes().broker());
        boolean inTurn = difference.isSmall() || queues.any(broker); // a whole table joins those that wait
        CompletionStage<Outcome> outcome = inTurn ? enqueue(broker, way, difference) : send(way, difference, 1);
        return outcome.exceptionally(BrokerWriteQueue::overloaded);
    }

    private CompletionStage<Outcome> enqueue(BrokerSender broker, TimedWrite way, RegistrationDifference difference) {
        Optional<CompletableFuture<Void>> place = queues.enter(broker);
        if (place.isEmpty()) {
            return CompletableFuture.completedStage(new Outcome.Overloaded("changes of one broker"));
        }
        CompletableFuture<Void> turn = place.get();
        CompletionStage<Outcome> outcome =
                turn.isDone() ? turn.thenCompose(now -> send(way, difference, 1)) : diffWhenFirst(turn, way);
        return outcome.whenComplete((word, fault) -> queues.leave(broker, turn));
    }

    /** Waits for half of its time at most: in a line that only grows, each would get its turn when it is too late. */
    private CompletionStage<Outcome> diffWhenFirst(CompletableFuture<Void> turn, TimedWrite way) {
        Timers.Timer patience = handlerContext.timers().after(timeLeft(way).dividedBy(2), () -> turn.complete(null));
        return turn.thenRun(patience::cancel).thenComposeAsync(now -> diffAndSend(way, 1), handlerContext.workers());
    }

    /** @param compared how often the state was another one, and once more */
    private CompletionStage<Outcome> send(TimedWrite way, RegistrationDifference difference, int compared) {
        Write errand = way.write();
        if (compared > MAX_DIFF_ATTEMPTS || !difference.isSmall()) {
            return submitToLeader(way, new ControllerRequest.Register(errand.whole(), null, errand.hash()));
        }
        return submitToLeader(way, new ControllerRequest.Register(difference.of(errand.changes()), difference.base()))
                .thenCompose(outcome -> {
                    if (outcome instanceof Outcome.Applied applied) {
                        errand.markApplied(applied.index());
                    }
                    return isOutOfDate(outcome)
                            ? catchUpAndRetry(way, compared + 1)
                            : CompletableFuture.completedStage(outcome);
                });
    }

    private CompletionStage<Outcome> submitToLeader(TimedWrite way, ControllerRequest request) {
        return handlerContext.submitter().submit(request, timeLeft(way), way.write()::isWanted);
    }

    private static boolean isOutOfDate(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.BASE_MOVED;
    }

    private CompletionStage<Outcome> catchUpAndRetry(TimedWrite way, int compared) {
        return handlerContext
                .submitter()
                .catchUp(timeLeft(way))
                .handle((shown, late) -> late == null ? compared : MAX_DIFF_ATTEMPTS + 1)
                .thenComposeAsync(count -> diffAndSend(way, count), handlerContext.workers());
    }

    private CompletionStage<Outcome> diffAndSend(TimedWrite way, int compared) {
        RouteView view = handlerContext.views().view();
        RegistrationDifference difference = way.write().diff(view);
        if (difference.isEmpty() && way.write().canAnswerLocally()) {
            way.write().markApplied(difference.base().revision());
            return CompletableFuture.completedStage(
                    new Outcome.Unchanged(view.at().index()));
        }
        return send(way, difference, compared);
    }

    private Duration timeLeft(TimedWrite way) {
        return Duration.ofNanos(
                Math.max(1, way.deadlineNanos() - handlerContext.clock().nanoTime()));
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
