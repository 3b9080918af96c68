package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Handles {@code BROKER_HEARTBEAT} (code 904), which renews the lease of the broker registered at the given address. As
 * in stock RocketMQ, it succeeds even if there is no such broker.
 *
 * <p>Stock brokers send it oneway. So if the leader reports that the registration is gone, the only way to tell the
 * broker is to close its connection. If the leader does not reply in time, the connection stays open: closing every
 * broker's connection every few seconds would not make them register, and they would reconnect at once.
 *
 * <p>A native broker names its registration epoch. It is told if that epoch is gone, and when to send the next
 * heartbeat.
 */
public final class HeartbeatHandler {
    private final BrokerActivity liveness;
    private final LeaseRenewals renewals;

    public HeartbeatHandler(BrokerActivity liveness, LeaseRenewals renewals) {
        this.liveness = liveness;
        this.renewals = renewals;
    }

    /** Call it on the connection's event loop. */
    public void handle(RequestContext context, HeartbeatRequest request) {
        renewals.inOrder(
                context,
                new BrokerSender(request.name(), request.address()),
                registered(context, request),
                waited -> renew(context, registered(context, request), waited));
    }

    private static ReplicaRecord registered(RequestContext context, HeartbeatRequest request) {
        ReplicaRecord replica = context.view().replicaByAddress(request.name(), request.address());
        return replica != null && replica.cluster().equals(request.cluster()) && context.matchesEpochOf(replica)
                ? replica
                : null;
    }

    private void renew(RequestContext context, ReplicaRecord replica, boolean waited) {
        if (replica == null) {
            context.reply(
                    context.namedEpoch() == null ? Response.ok() : NativeHeartbeats.unknownEpoch(context.namedEpoch()));
            return;
        }
        boolean needsConfirmation = waited || renewals.needsConfirmation(context.connection(), replica);
        liveness.recordHeartbeatAt(replica.key(), replica.epoch(), context.receivedNanos());
        if (!needsConfirmation) {
            context.reply(success(context, replica));
            return;
        }
        context.releaseView();
        renewals.confirm(context, replica).thenAccept(outcome -> {
            if (outcome.isSuccess()) {
                context.refreshView();
                context.reply(success(context, replica));
            } else if (!(outcome instanceof Outcome.Refused)) {
                context.reply(context.failure(outcome));
            } else if (context.namedEpoch() == null) {
                context.closeInstead();
            } else {
                context.reply(NativeHeartbeats.unknownEpoch(context.namedEpoch()));
            }
        });
    }

    private static Response success(RequestContext context, ReplicaRecord replica) {
        if (!context.header().extended()) {
            return Response.ok();
        }
        SortedMap<String, String> fields = new TreeMap<>();
        NativeHeartbeats.suggestInterval(context.view(), replica.heartbeatTimeoutMillis(), fields);
        return Response.ok(fields, EncodedBody.EMPTY);
    }
}
