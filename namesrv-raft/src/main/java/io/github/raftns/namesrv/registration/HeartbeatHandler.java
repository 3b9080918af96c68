package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.liveness.BrokerActivity;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * 904: a sign of life of the registration found at the address, if there is one; code 0, as in stock. Brokers send it
 * oneway, so where the leader says that the registration has gone, only the end of its connection can tell them. Where
 * the leader says nothing in time, a oneway sender is told nothing, as always: a connection closed every few seconds,
 * for every broker, would not make it register, and would be needed again at once.
 *
 * <p>A native broker names the epoch it beats for, is told when that has gone, and when to beat next.
 */
public final class HeartbeatHandler {
    private final BrokerActivity liveness;
    private final LeaseRenewals renewals;

    public HeartbeatHandler(BrokerActivity liveness, LeaseRenewals renewals) {
        this.liveness = liveness;
        this.renewals = renewals;
    }

    /** On the event loop of the call's peer. */
    public void handle(RequestContext context, HeartbeatRequest request) {
        MemberRecord member = context.view().memberByAddress(request.name(), request.address());
        if (member == null || !member.cluster().equals(request.cluster()) || !context.matchesEpochOf(member)) {
            context.reply(
                    context.namedEpoch() == null ? Response.ok() : NativeHeartbeats.unknownEpoch(context.namedEpoch()));
            return;
        }
        boolean needsConfirmation = renewals.needsConfirmation(context.connection(), member);
        liveness.recordHeartbeat(member.key(), member.epoch());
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
