package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.broker.proposal.FinalOutcomes;
import io.github.raftns.namesrv.replication.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.Permit;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Handles {@code UNREGISTER_BROKER} (code 104), which removes a broker from the routes. The request targets exactly one
 * registration epoch, so that a late request from a replaced process removes nothing. That epoch is the one that a
 * native broker names, or else the last one acknowledged on the connection, or else the one that this node has at the
 * broker's address. A native broker may also name its registration by the timestamp of its data version.
 *
 * <p>The unregister leaves an {@link UnregisterRecord}, even if nothing is registered, because a registration that was
 * given up may still be on its way to the log.
 *
 * <p>The unregister takes its place in the broker's queue ({@link BrokerRequestQueues}), so it targets the result of
 * earlier registrations, and later ones wait for it. Those ahead of it on its connection are no longer retried.
 *
 * <p>The reply is sent once this node has applied the removal. As in stock RocketMQ, it is a success even if there was
 * nothing to remove; a broker that is shutting down could not act on an error.
 */
public final class UnregisterBrokerHandler {
    /** The wait for an outcome. If hundreds of brokers shut down at once, the leader applies their requests late. */
    private static final Duration OUTCOME_TIMEOUT = Duration.ofSeconds(5);

    private final WriteSubmitter submitter;
    private final AdmissionControl admission;
    private final MonotonicClock clock;
    private final BrokerRequestQueues queues;
    private final BrokerActivity liveness;
    private final StaleRequestGuard staleRequests;

    public UnregisterBrokerHandler(
            WriteSubmitter submitter,
            AdmissionControl admission,
            MonotonicClock clock,
            BrokerRequestQueues queues,
            BrokerActivity liveness,
            StaleRequestGuard staleRequests) {
        this.submitter = submitter;
        this.admission = admission;
        this.clock = clock;
        this.queues = queues;
        this.liveness = liveness;
        this.staleRequests = staleRequests;
    }

    /** Call it on the connection's event loop. */
    public void handle(RequestContext context, UnregisterBrokerRequest request) {
        BrokerSender sender = BrokerSender.of(request.broker());
        if (queues.isFull(sender)) {
            context.reply(OutcomeReply.overloaded());
            return;
        }
        Optional<Permit> oneway =
                context.header().oneway() ? admission.control(context.retainedBytes()) : Optional.empty();
        if (context.header().oneway() && oneway.isEmpty()) {
            return; // connections limit only requests that expect a reply, so oneway ones need a permit
        }
        Runnable releasePermit = () -> oneway.ifPresent(Permit::close);
        BrokerConnection connection = context.connection();
        context.releaseView();
        // Probe now: if the request was delivered late, the close of its connection is right behind it.
        CompletionStage<Boolean> wasConnected = context.namedEpoch() != null
                        || timestamp(context) != null
                        || connection.acknowledged(request.broker()).isPresent()
                ? CompletableFuture.completedStage(true)
                : staleRequests.isConnected(context);
        queues.addUnregister(sender, context.peer(), entry -> {
            liveness.unregisteredOn(request.broker(), context.peer().connectionId());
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
        return CompletableFuture.completedStage(request.broker())
                .thenCompose(broker -> {
                    // A native broker's successor has another epoch, so the wait in the queue need not count.
                    long since = context.header().extended() ? clock.nanoTime() : context.receivedNanos();
                    Optional<Epoch> named = Optional.ofNullable(context.namedEpoch());
                    if (timestamp(context) != null) {
                        return submit(
                                context,
                                new UnregisterBroker(broker, named.orElse(Epoch.NONE), true, timestamp(context)),
                                since);
                    }
                    return named.or(() -> context.connection().acknowledged(broker))
                            .map(epoch -> remove(context, broker, epoch, since))
                            .orElseGet(() -> afterCatchingUp(context, broker, wasConnected));
                })
                .exceptionally(fault -> context.failure(new Outcome.Unknown("fault: " + fault)));
    }

    /**
     * Returns whether the unregister may still be submitted. Once the sender has timed out, a new process may take its
     * place and must not be removed. The old registration then expires with its lease.
     */
    private boolean isWithinTimeout(long sinceNanos) {
        return clock.nanoTime() - sinceNanos
                <= submitter.limits().adminTimeout().toNanos();
    }

    /**
     * Catches up with the leader before choosing the epoch. A registration that went through another node may not be
     * applied here yet, and unregistering an older epoch would remove nothing.
     */
    private CompletionStage<Response> afterCatchingUp(
            RequestContext context, BrokerIdentity broker, CompletionStage<Boolean> wasConnected) {
        Optional<Permit> permit = isWithinTimeout(context.receivedNanos())
                ? admission.control(context.retainedBytes())
                : Optional.empty();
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
                    if (replica(context, broker).isPresent()) {
                        return removeIfConnected(context, broker, wasConnected);
                    }
                    return caughtUp
                            ? recordOnly(context, broker, wasConnected)
                            : CompletableFuture.completedStage(context.failure(new Outcome.NotLeader("")));
                });
    }

    /** Only records the unregister, as nothing is registered. A registration that commits first is then removed. */
    private CompletionStage<Response> recordOnly(
            RequestContext context, BrokerIdentity broker, CompletionStage<Boolean> wasConnected) {
        return submit(context, new UnregisterBroker(broker, Epoch.NONE, true, null), context.receivedNanos())
                .thenCompose(response -> response.code() == ResponseCode.SUCCESS
                                && replica(context, broker).isPresent()
                        ? removeIfConnected(context, broker, wasConnected)
                        : CompletableFuture.completedStage(response));
    }

    /** If the sender has disconnected, the registration may belong to its successor. */
    private CompletionStage<Response> removeIfConnected(
            RequestContext context, BrokerIdentity broker, CompletionStage<Boolean> wasConnected) {
        return wasConnected.thenCompose(connected -> {
            if (!connected || context.connection().isClosed()) {
                return CompletableFuture.completedStage(StaleRequestGuard.staleReply(context));
            }
            return replica(context, broker)
                    .map(replica -> remove(context, broker, replica.epoch(), context.receivedNanos()))
                    .orElseGet(() -> CompletableFuture.completedStage(Response.ok()));
        });
    }

    /** The epoch was applied here earlier, so if the view lacks it, it has been removed or replaced. */
    private CompletionStage<Response> remove(
            RequestContext context, BrokerIdentity broker, Epoch epoch, long sinceNanos) {
        Optional<ReplicaRecord> replica =
                replica(context, broker).filter(found -> found.epoch().equals(epoch));
        UnregisterBroker command = new UnregisterBroker(broker, epoch, true, null);
        boolean done = replica.isEmpty()
                && (context.namedEpoch() != null
                        || FinalOutcomes.find(context.view(), command).isPresent());
        return done ? CompletableFuture.completedStage(nothingToRemove(context)) : submit(context, command, sinceNanos);
    }

    private CompletionStage<Response> submit(RequestContext context, UnregisterBroker command, long sinceNanos) {
        if (context.shouldTryAnotherNode()) {
            return CompletableFuture.completedStage(context.failure(new Outcome.NotLeader("")));
        }
        Optional<Permit> permit = admission.control(context.retainedBytes());
        if (permit.isEmpty()) {
            return CompletableFuture.completedStage(OutcomeReply.overloaded());
        }
        context.releaseView();
        return submitter
                .submit(
                        new LeaderRequest.Direct(command, context.requester()),
                        submitter.knowsLeader()
                                ? OUTCOME_TIMEOUT
                                : submitter.limits().adminTimeout(),
                        () -> isWithinTimeout(sinceNanos))
                .whenComplete((outcome, fault) -> permit.get().close())
                .thenApply(outcome -> outcome.isSuccess() ? Response.ok() : context.failure(outcome));
    }

    /** Returns success, as stock RocketMQ does, unless the sender named an epoch. */
    private static Response nothingToRemove(RequestContext context) {
        return context.namedEpoch() == null ? Response.ok() : NativeHeartbeats.unknownEpoch(context.namedEpoch());
    }

    /** Returns the replica at the broker's address in the newest view. */
    private static Optional<ReplicaRecord> replica(RequestContext context, BrokerIdentity broker) {
        return Optional.ofNullable(context.refreshView().replicaByAddress(broker.name(), broker.address()));
    }

    /** Returns the timestamp by which a native broker names its registration, or null. */
    private static Long timestamp(RequestContext context) {
        return context.header().extended() ? context.header().extensions().timestamp() : null;
    }
}
