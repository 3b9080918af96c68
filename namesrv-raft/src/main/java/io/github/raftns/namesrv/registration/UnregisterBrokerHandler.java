package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.admission.AdmissionController;
import io.github.raftns.namesrv.admission.Permit;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.UnregisterBroker;
import io.github.raftns.namesrv.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.time.MonotonicClock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * 104. A goodbye speaks for one registration: the one it names, as a native broker's does, else the one last acknowledged
 * on its connection or, when none was, the one that this node shows at the broker's address (design D6). So a late goodbye of a process that was replaced removes
 * nothing, and one that overtakes a registration sent before it by this node waits for that and speaks for what comes
 * of it (L5): a broker says goodbye to every node that it registered with, by a new connection where it gave the old
 * one up.
 *
 * <p>Renewals of the broker that come by this node meanwhile wait for it.
 *
 * <p>Answered once the removal is applied here. Code 0 also when there is nothing to remove that the goodbye was meant
 * for: stock says so too, and the broker that leaves could do nothing about it.
 */
public final class UnregisterBrokerHandler {
    private final WriteSubmitter submitter;
    private final AdmissionController admission;
    private final MonotonicClock clock;
    private final LeaseRenewals renewals;
    private final StaleRequestGuard staleRequests;

    /** @param renewals told of each goodbye until it is decided: renewals that come meanwhile wait for it */
    public UnregisterBrokerHandler(
            WriteSubmitter submitter,
            AdmissionController admission,
            MonotonicClock clock,
            LeaseRenewals renewals,
            StaleRequestGuard staleRequests) {
        this.submitter = submitter;
        this.admission = admission;
        this.clock = clock;
        this.renewals = renewals;
        this.staleRequests = staleRequests;
    }

    /** On the event loop of the call's peer. */
    public void handle(RequestContext context, UnregisterBrokerRequest request) {
        Optional<Permit> oneway = context.header().oneway() ? admission.control(0) : Optional.empty();
        if (context.header().oneway() && oneway.isEmpty()) {
            return; // those that await an answer are counted by their connections, and these by nobody else
        }
        Runnable releasePermit = () -> oneway.ifPresent(Permit::close);
        BrokerConnection connection = context.connection();
        context.releaseView();
        BrokerSender broker = BrokerSender.of(request.broker());
        connection.unregisterReceived(request.broker());
        // now: one that was delivered late has its end right behind it
        CompletionStage<Boolean> wasConnected = context.namedEpoch() != null
                        || connection.acknowledged(request.broker()).isPresent()
                ? CompletableFuture.completedStage(true)
                : staleRequests.isConnected(context);
        Runnable unregister = () -> {
            Optional<Epoch> acknowledged =
                    Optional.ofNullable(context.namedEpoch()).or(() -> connection.acknowledged(request.broker()));
            // not before: renewals wait for a goodbye, and a goodbye for the registrations before it
            renewals.unregisters().begins(broker);
            // within a stage, so that whatever throws ends it as well
            CompletableFuture.completedStage(request)
                    .thenCompose(asked -> acknowledged.isPresent()
                            ? submit(context, asked, acknowledged)
                            : afterCatchingUp(context, asked, wasConnected))
                    .exceptionally(fault -> context.failure(new Outcome.Unknown("fault: " + fault)))
                    .thenAccept(response -> {
                        releasePermit.run();
                        renewals.unregisters().ends(broker);
                        context.reply(response);
                    });
        };
        staleRequests.check(
                context,
                () -> connection.afterRegistrations(request.broker(), () -> renewals.abandoned()
                        .after(broker, () -> context.peer().execute(unregister))),
                () -> {
                    releasePermit.run();
                    context.reply(StaleRequestGuard.staleReply(context));
                });
    }

    /**
     * Whether it may come true now. A sender that has given up may have a successor after a while, which must not be
     * removed in its place (L5): what is left of the sender goes by its silence then.
     */
    private boolean isWithinTimeout(RequestContext context) {
        return clock.nanoTime() - context.receivedNanos()
                <= submitter.limits().adminTimeout().toNanos();
    }

    /**
     * A registration that came by another node may not be shown here yet, and a goodbye that names an older one removes
     * nothing.
     */
    private CompletionStage<Response> afterCatchingUp(
            RequestContext context, UnregisterBrokerRequest request, CompletionStage<Boolean> wasConnected) {
        Optional<Permit> permit = admission.control(0);
        if (permit.isEmpty()) {
            return CompletableFuture.completedStage(OutcomeReply.overloaded());
        }
        return submitter
                .catchUp(submitter.limits().adminTimeout().dividedBy(2))
                .handle((none, late) -> {
                    permit.get().close();
                    return late == null;
                })
                .thenCompose(caughtUp -> {
                    context.refreshView();
                    if (targetEpoch(context, request.broker(), Optional.empty()).isPresent()) {
                        // and since it hung up, what is shown may be its successor's
                        return wasConnected.thenCompose(
                                connected -> connected && !context.connection().isClosed()
                                        ? submit(context, request, Optional.empty())
                                        : CompletableFuture.completedStage(StaleRequestGuard.staleReply(context)));
                    }
                    return CompletableFuture.completedStage(
                            caughtUp ? nothingToRemove(context) : context.failure(new Outcome.NotLeader("")));
                });
    }

    private CompletionStage<Response> submit(
            RequestContext context, UnregisterBrokerRequest request, Optional<Epoch> acknowledged) {
        context.refreshView();
        Optional<Epoch> target = targetEpoch(context, request.broker(), acknowledged);
        if (target.isEmpty()) {
            return CompletableFuture.completedStage(nothingToRemove(context));
        }
        if (context.shouldTryAnotherNode()) {
            return CompletableFuture.completedStage(context.failure(new Outcome.NotLeader("")));
        }
        Optional<Permit> permit = admission.control(0);
        if (permit.isEmpty()) {
            return CompletableFuture.completedStage(OutcomeReply.overloaded());
        }
        context.releaseView();
        return submitter
                .submit(
                        new ControllerRequest.Direct(new UnregisterBroker(request.broker(), target.get())),
                        submitter.limits().adminTimeout(),
                        () -> isWithinTimeout(context))
                .whenComplete((outcome, fault) -> permit.get().close())
                .thenApply(outcome -> {
                    if (outcome.isSuccess()) {
                        return Response.ok();
                    }
                    return isGone(outcome) ? nothingToRemove(context) : context.failure(outcome);
                });
    }

    /** There is nothing to remove that was meant: code 0 as in stock, unless the sender named what it meant. */
    private static Response nothingToRemove(RequestContext context) {
        return context.namedEpoch() == null ? Response.ok() : NativeHeartbeats.unknownEpoch(context.namedEpoch());
    }

    /**
     * Empty when this node shows no such registration: one that was acknowledged on this connection was shown here
     * before that, so it is gone or has been replaced.
     */
    private static Optional<Epoch> targetEpoch(
            RequestContext context, BrokerIdentity broker, Optional<Epoch> acknowledged) {
        Optional<Epoch> applied = Optional.ofNullable(context.view().memberByAddress(broker.name(), broker.address()))
                .map(MemberRecord::epoch);
        return acknowledged.isEmpty() ? applied : applied.filter(acknowledged.get()::equals);
    }

    private static boolean isGone(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused
                && (refused.reason() == Refusal.STALE_EPOCH || refused.reason() == Refusal.UNKNOWN_BROKER);
    }
}
