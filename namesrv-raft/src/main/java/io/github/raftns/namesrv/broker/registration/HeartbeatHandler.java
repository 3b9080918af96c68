package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.namesrv.state.command.Outcome;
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

    private static MemberRecord registered(RequestContext context, HeartbeatRequest request) {
        MemberRecord member = context.view().memberByAddress(request.name(), request.address());
        return member != null && member.cluster().equals(request.cluster()) && context.matchesEpochOf(member)
                ? member
                : null;
    }

    private void renew(RequestContext context, MemberRecord member, boolean waited) {
        if (member == null) {
            context.reply(
                    context.namedEpoch() == null ? Response.ok() : NativeHeartbeats.unknownEpoch(context.namedEpoch()));
            return;
        }
        boolean needsConfirmation = waited || renewals.needsConfirmation(context.connection(), member);
        liveness.recordHeartbeatAt(member.key(), member.epoch(), context.receivedNanos());
        if (!needsConfirmation) {
            context.reply(success(context, member));
            return;
        }
        context.releaseView();
        renewals.confirm(context, member).thenAccept(outcome -> {
            if (outcome.isSuccess()) {
                context.refreshView();
                context.reply(success(context, member));
            } else if (!(outcome instanceof Outcome.Refused)) {
                context.reply(context.failure(outcome));
            } else if (context.namedEpoch() == null) {
                context.closeInstead();
            } else {
                context.reply(NativeHeartbeats.unknownEpoch(context.namedEpoch()));
            }
        });
    }

    private static Response success(RequestContext context, MemberRecord member) {
        if (!context.header().marked()) {
            return Response.ok();
        }
        SortedMap<String, String> fields = new TreeMap<>();
        NativeHeartbeats.suggestInterval(context.view(), member.heartbeatTimeoutMillis(), fields);
        return Response.ok(fields, EncodedBody.EMPTY);
    }
}
