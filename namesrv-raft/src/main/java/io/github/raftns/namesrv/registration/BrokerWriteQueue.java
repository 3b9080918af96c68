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
    private static final int COMPARED_MAX = 3;

    /** For one that was read too late: the hold is that much shorter than any broker's patience. */
    private static final Duration LEFT_MIN = Duration.ofSeconds(1);

    private final HandlerDependencies handlerContext;
    private final PerBrokerQueue turns = new PerBrokerQueue(ControllerLimits.DEFAULT.waitingPerBroker());

    BrokerWriteQueue(HandlerDependencies handlerContext) {
        this.handlerContext = handlerContext;
    }

    /** A registration on its way. Any thread, one at a time. */
    interface Errand {
        /** Without what is known to be no difference from the view that it was last compared with. */
        Registration changes();

        /**
         * What it would change in this view.
         *
         * @throws CompletionException of a {@link BodyException} when there is no memory for it now
         */
        RegistrationDifference against(RouteView view);

        /**
         * All of it.
         *
         * @throws CompletionException of a {@link BodyException} when there is no memory for it now
         */
        Registration whole();

        /** When it must have been answered, as its broker gives up soon after. */
        long endNanos();

        /** Of a registration that other nodes may offer to the leader; null of any other. */
        RegistrationHash wording();

        /** Whether it may still come true. */
        boolean isWanted();

        /** Whether this node may say by itself that the registration stands. */
        boolean isAnswerable();

        /** The state has all of it since this entry, the last one that changed its broker's group. */
        void inForce(LogIndex revision);
    }

    private record Way(Errand errand, long deadlineNanos) {}

    /**
     * Completes within the hold of registrations, by {@link Errand#endNanos} unless that is less than a second away, and
     * never exceptionally but by a fault.
     *
     * @param difference of the changes from what this node shows
     */
    CompletionStage<Outcome> bring(Errand errand, RegistrationDifference difference) {
        long now = handlerContext.clock().nanoTime();
        long hold = handlerContext.submitter().limits().registrationHold().toNanos();
        long left = Math.min(hold, errand.endNanos() - now);
        long deadline = now + Math.max(left, LEFT_MIN.toNanos());
        Way way = new Way(errand, deadline);
        BrokerSender broker = BrokerSender.of(errand.changes().broker());
        boolean inTurn = difference.isSmall() || turns.any(broker); // a whole table joins those that wait
        CompletionStage<Outcome> outcome = inTurn ? sendInTurn(broker, way, difference) : send(way, difference, 1);
        return outcome.exceptionally(BrokerWriteQueue::overloaded);
    }

    private CompletionStage<Outcome> sendInTurn(BrokerSender broker, Way way, RegistrationDifference difference) {
        Optional<CompletableFuture<Void>> place = turns.enter(broker);
        if (place.isEmpty()) {
            return CompletableFuture.completedStage(new Outcome.Overloaded("changes of one broker"));
        }
        CompletableFuture<Void> turn = place.get();
        CompletionStage<Outcome> outcome =
                turn.isDone() ? turn.thenCompose(now -> send(way, difference, 1)) : compareAfter(turn, way);
        return outcome.whenComplete((word, fault) -> turns.leave(broker, turn));
    }

    /** Waits for half of its time at most: in a line that only grows, each would get its turn when it is too late. */
    private CompletionStage<Outcome> compareAfter(CompletableFuture<Void> turn, Way way) {
        Timers.Timer patience = handlerContext.timers().after(timeLeft(way).dividedBy(2), () -> turn.complete(null));
        return turn.thenRun(patience::cancel).thenComposeAsync(now -> compare(way, 1), handlerContext.workers());
    }

    /** @param compared how often the state was another one, and once more */
    private CompletionStage<Outcome> send(Way way, RegistrationDifference difference, int compared) {
        Errand errand = way.errand();
        if (compared > COMPARED_MAX || !difference.isSmall()) {
            return submit(way, new ControllerRequest.Register(errand.whole(), null, errand.wording()));
        }
        return submit(way, new ControllerRequest.Register(difference.of(errand.changes()), difference.base()))
                .thenCompose(outcome -> {
                    if (outcome instanceof Outcome.Applied applied) {
                        errand.inForce(applied.index());
                    }
                    return isOutOfDate(outcome)
                            ? compareAgain(way, compared + 1)
                            : CompletableFuture.completedStage(outcome);
                });
    }

    private CompletionStage<Outcome> submit(Way way, ControllerRequest request) {
        return handlerContext.submitter().submit(request, timeLeft(way), way.errand()::isWanted);
    }

    private static boolean isOutOfDate(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.BASE_MOVED;
    }

    private CompletionStage<Outcome> compareAgain(Way way, int compared) {
        return handlerContext
                .submitter()
                .catchUp(timeLeft(way))
                .handle((shown, late) -> late == null ? compared : COMPARED_MAX + 1)
                .thenComposeAsync(count -> compare(way, count), handlerContext.workers());
    }

    private CompletionStage<Outcome> compare(Way way, int compared) {
        RouteView view = handlerContext.window().view();
        RegistrationDifference difference = way.errand().against(view);
        if (difference.isNone() && way.errand().isAnswerable()) {
            way.errand().inForce(difference.base().revision());
            return CompletableFuture.completedStage(
                    new Outcome.Unchanged(view.at().index()));
        }
        return send(way, difference, compared);
    }

    private Duration timeLeft(Way way) {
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
