package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.broker.liveness.ChannelProbe;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.NodeMetrics.ConfirmationResult;
import io.github.raftns.namesrv.replication.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.replication.leadership.LeaderAge;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Decides whether a renewal is acknowledged locally or must be confirmed by the leader, and requests that confirmation.
 * A renewal is a heartbeat, a data version query or an unchanged registration. It needs confirmation whenever the
 * broker may have been removed without this node knowing yet:
 *
 * <ul>
 *   <li>the registration has not been acknowledged on this connection before;
 *   <li>the broker is fenced;
 *   <li>an unregister of the broker is in flight on this node;
 *   <li>{@linkplain BrokerActivity liveness} suspects the broker, after a disconnect, a long silence or a decision to
 *       expire or fence it;
 *   <li>this node has had no leader contact within {@code renewalFreshness}, or lags behind the leader. This applies to
 *       all brokers.
 * </ul>
 *
 * <p>A broker that sends regular heartbeats on one connection meets none of these, and costs the leader nothing.
 */
public final class LeaseRenewals {
    private final BrokerRequestQueues queues;
    private final LeaderAge leaderAge;
    private final WriteSubmitter submitter;
    private final BrokerActivity liveness;
    private final MonotonicClock clock;
    private final NodeMetrics metrics;
    private final long freshnessMillis;

    public LeaseRenewals(
            BrokerRequestQueues queues,
            LeaderAge leaderAge,
            WriteSubmitter submitter,
            BrokerActivity liveness,
            MonotonicClock clock,
            NodeMetrics metrics,
            Duration freshness) {
        this.queues = queues;
        this.leaderAge = leaderAge;
        this.submitter = submitter;
        this.liveness = liveness;
        this.clock = clock;
        this.metrics = metrics;
        this.freshnessMillis = freshness.toMillis();
    }

    /**
     * Handles a heartbeat or a version query behind the broker's earlier requests. Call it on the event loop.
     *
     * @param replica the registration that it renews, or null
     * @param handle is told whether the renewal needs confirmation in any case, because it has waited
     */
    void inOrder(RequestContext context, BrokerSender broker, ReplicaRecord replica, Consumer<Boolean> handle) {
        if (queues.isEmpty(broker)) {
            handle.accept(false);
            return;
        }
        if (replica != null) {
            liveness.recordHeartbeat(replica.key(), replica.epoch());
        }
        context.connection(); // creates the connection's state, which records late replies
        if (context.header().oneway()) {
            context.reply(Response.ok()); // oneway; the queued requests decide whether the broker stays
        } else if (queues.isFull(broker)) {
            context.reply(OutcomeReply.overloaded());
        } else {
            context.releaseView();
            queues.afterEarlierRequests(broker, context.peer(), () -> {
                context.refreshView();
                handle.accept(true);
            });
        }
    }

    /** Returns whether this node is too far out of date to acknowledge any renewal itself. Any thread may call it. */
    boolean allNeedConfirmation() {
        long age = leaderAge.millis();
        return age < 0 || age > freshnessMillis;
    }

    /** Call it on the connection's event loop, before the renewal is recorded as a heartbeat. */
    boolean needsConfirmation(BrokerConnection connection, ReplicaRecord replica) {
        return allNeedConfirmation()
                || replica.isFenced()
                || !acknowledged(connection, replica)
                || queues.hasUnregister(BrokerSender.of(replica.identity()))
                || liveness.isSuspect(replica.key(), replica.epoch(), replica.heartbeatTimeoutMillis());
    }

    /**
     * Checks the leader contact again, because it may have been lost since the unchanged registration arrived. A wiped
     * master's first registration on a connection always goes to the leader, which decides whether the wipe ends.
     */
    boolean canAnswerLocally(PendingRegistration pending, RouteView view) {
        ReplicaRecord replica = view.replica(pending.broker().key());
        return !pending.needsConfirmation()
                && !allNeedConfirmation()
                && !(pending.arrival().newConnection()
                        && view.isWipedMaster(pending.broker().key()))
                && (replica == null || pending.context().matchesEpochOf(replica));
    }

    private static boolean acknowledged(BrokerConnection connection, ReplicaRecord replica) {
        return connection
                .acknowledged(replica.identity())
                .filter(replica.epoch()::equals)
                .isPresent();
    }

    /** Records on the connection, and tells liveness, that this epoch was acknowledged. Call it on the event loop. */
    private void acknowledge(Peer peer, BrokerIdentity broker, Epoch epoch) {
        BrokerConnection connection = BrokerConnection.of(peer);
        if (connection.acknowledge(broker, epoch, clock.nanoTime())) {
            ChannelProbe probe = timeout -> probe(peer, timeout);
            liveness.opened(
                    broker.key(),
                    epoch,
                    peer.connectionId(),
                    connection.isNative() ? ChannelProbe.unlogged(probe) : probe);
            if (connection.isClosed()) { // the broker may have died while the registration was in flight
                liveness.closed(peer.connectionId(), connection.closeKind());
            }
        }
    }

    /**
     * Records that the process on this connection is the one that has registered with this epoch. Call it on the
     * event loop.
     */
    void acknowledgeRegistration(Peer peer, BrokerIdentity broker, Epoch epoch) {
        if (!BrokerConnection.of(peer).isClosed()) {
            liveness.registeredOn(broker, peer.connectionId(), timeout -> probe(peer, timeout));
        }
        acknowledge(peer, broker, epoch);
    }

    /**
     * Tells liveness of a request that is answered without a leader, or the next leader would take the broker for gone.
     * The connection does not count as acknowledged, so that leader still confirms the next renewal. Call it on the
     * event loop.
     */
    void recordWithoutLeader(RequestContext context, BrokerSender broker) {
        ReplicaRecord replica = context.view().replicaByAddress(broker.name(), broker.address());
        if (replica != null) {
            Peer peer = context.peer();
            liveness.recordHeartbeatAt(replica.key(), replica.epoch(), context.receivedNanos());
            liveness.opened(replica.key(), replica.epoch(), peer.connectionId(), timeout -> probe(peer, timeout));
        }
    }

    private static CompletionStage<ChannelProbe.Result> probe(Peer peer, Duration timeout) {
        return peer.ask(OutgoingRequest.probe(), timeout).thenApply(answer -> switch (answer) {
            case ANSWERED -> ChannelProbe.Result.ANSWERED;
            case SILENT -> ChannelProbe.Result.SILENT;
            case UNKNOWN -> ChannelProbe.Result.UNKNOWN;
        });
    }

    /**
     * Asks the leader whether the broker is still registered, and if so acknowledges the epoch on the connection.
     * Renewals of one broker on one connection share a pending confirmation; of several oneway requests, only the first
     * gets the result. The stage completes on the connection's event loop, and never exceptionally.
     */
    private CompletionStage<Outcome> confirm(Peer peer, ReplicaRecord replica, boolean oneway) {
        BrokerConnection connection = BrokerConnection.of(peer);
        BrokerSender broker = BrokerSender.of(replica.identity());
        CompletableFuture<Outcome> awaited = connection.pendingConfirmation(broker);
        if (awaited != null) {
            // The first request acts on the result. Oneway requests have no limit, so their callbacks must not pile up.
            return oneway ? new CompletableFuture<>() : awaited;
        }
        CompletableFuture<Outcome> confirmation = new CompletableFuture<>();
        connection.confirmationStarted(broker, confirmation);
        boolean newConnection =
                !connection.isNative() && !liveness.hasRegisteredOn(replica.identity(), peer.connectionId());
        askLeader(replica, newConnection)
                .whenComplete((outcome, fault) -> peer.execute(() -> {
                    connection.confirmationFinished(broker);
                    if (outcome.isSuccess()) {
                        acknowledge(peer, replica.identity(), replica.epoch());
                    }
                    metrics.confirmation(result(outcome));
                    confirmation.complete(outcome);
                }));
        return confirmation;
    }

    /** Asks the leader to confirm the sender's registration. Without a leader, a native sender fails at once. */
    CompletionStage<Outcome> confirm(RequestContext context, ReplicaRecord replica) {
        return context.shouldTryAnotherNode()
                ? CompletableFuture.completedStage(new Outcome.NotLeader(""))
                : confirm(context.peer(), replica, context.header().oneway());
    }

    private CompletionStage<Outcome> askLeader(ReplicaRecord replica, boolean newConnection) {
        // Submit inside a stage, so that an exception also becomes an outcome and the next renewal asks again.
        return CompletableFuture.completedStage(
                        new LeaderRequest.Confirm(replica.key(), replica.epoch(), newConnection))
                .thenCompose(
                        request -> submitter.submit(request, submitter.limits().adminTimeout()))
                .exceptionally(fault -> new Outcome.Unknown("fault: " + fault));
    }

    private static ConfirmationResult result(Outcome outcome) {
        if (outcome.isSuccess()) {
            return ConfirmationResult.STANDS;
        }
        return outcome instanceof Outcome.Refused ? ConfirmationResult.GONE : ConfirmationResult.NO_WORD;
    }
}
