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
import java.util.function.Consumer;

/**
 * Handles {@code UNREGISTER_BROKER} (code 104), which removes a broker from the routes. The request targets exactly one
 * registration epoch, so that a late request from a replaced process removes nothing. That epoch is the one that a
 * native broker names, or else the last one acknowledged on the connection, or else the one that this node has at the
 * broker's address.
 *
 * <p>The unregister takes its place in the broker's queue ({@link BrokerRequestQueues}), so it targets the result of
 * earlier registrations, and later ones wait for it. Those ahead of it on its connection are no longer retried.
 *
 * <p>The reply is sent once this node has applied the removal. As in stock RocketMQ, it is a success even if there was
 * nothing to remove; a broker that is shutting down could not act on an error.
 */
public final class UnregisterBrokerHandler {
    private final WriteSubmitter submitter;
    private final AdmissionController admission;
    private final MonotonicClock clock;
    private final BrokerRequestQueues queues;
    private final StaleRequestGuard staleRequests;

    public UnregisterBrokerHandler(
            WriteSubmitter submitter,
            AdmissionController admission,
            MonotonicClock clock,
            BrokerRequestQueues queues,
            StaleRequestGuard staleRequests) {
        this.submitter = submitter;
        this.admission = admission;
        this.clock = clock;
        this.queues = queues;
        this.staleRequests = staleRequests;
    }

    /** Call it on the connection's event loop. */
    public void handle(RequestContext context, UnregisterBrokerRequest request) {
        Optional<Permit> oneway = context.header().oneway() ? admission.control(0) : Optional.empty();
        if (context.header().oneway() && oneway.isEmpty()) {
            return; // connections limit only requests that expect a reply, so oneway ones need a permit
        }
        Runnable releasePermit = () -> oneway.ifPresent(Permit::close);
        BrokerConnection connection = context.connection();
        context.releaseView();
        // Probe now: if the request was delivered late, the close of its connection is right behind it.
        CompletionStage<Boolean> wasConnected = context.namedEpoch() != null
                        || connection.acknowledged(request.broker()).isPresent()
                ? CompletableFuture.completedStage(true)
                : staleRequests.isConnected(context);
        queues.addUnregister(BrokerSender.of(request.broker()), context.peer(), entry -> {
            Consumer<Response> finish = response -> {
                releasePermit.run();
                entry.leave();
                context.reply(response);
            };
            staleRequests.check(
                    context,
                    () -> unregister(context, request, wasConnected).thenAccept(finish),
                    () -> finish.accept(StaleRequestGuard.staleReply(context)));
        });
    }

    /** Runs on the connection's event loop. The stage never fails. */
    private CompletionStage<Response> unregister(
            RequestContext context, UnregisterBrokerRequest request, CompletionStage<Boolean> wasConnected) {
        Optional<Epoch> acknowledged = Optional.ofNullable(context.namedEpoch())
                .or(() -> context.connection().acknowledged(request.broker()));
        return CompletableFuture.completedStage(request)
                .thenCompose(asked -> acknowledged.isPresent()
                        ? submit(context, asked, acknowledged)
                        : afterCatchingUp(context, asked, wasConnected))
                .exceptionally(fault -> context.failure(new Outcome.Unknown("fault: " + fault)));
    }

    /**
     * Returns whether the unregister may still be submitted. Once the sender has timed out, a new process may take its
     * place and must not be removed. The old registration then expires with its lease.
     */
    private boolean isWithinTimeout(RequestContext context) {
        return clock.nanoTime() - context.receivedNanos()
                <= submitter.limits().adminTimeout().toNanos();
    }

    /**
     * Catches up with the leader before choosing the epoch. A registration that went through another node may not be
     * applied here yet, and unregistering an older epoch would remove nothing.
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
                        // If the sender has disconnected, the registration may belong to its successor.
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

    /** Returns success, as stock RocketMQ does, unless the sender named an epoch. */
    private static Response nothingToRemove(RequestContext context) {
        return context.namedEpoch() == null ? Response.ok() : NativeHeartbeats.unknownEpoch(context.namedEpoch());
    }

    /**
     * Returns the epoch to remove, or empty if the view lacks it. An acknowledged epoch was applied here earlier, so in
     * that case it has been removed or replaced.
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
