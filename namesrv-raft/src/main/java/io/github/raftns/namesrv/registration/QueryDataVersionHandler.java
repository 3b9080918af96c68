package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.liveness.BrokerActivity;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.rpc.codec.DataVersionBody;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.Optional;
import java.util.TreeMap;

/**
 * 322: tells a broker whether it must register again. A sign of life of the registration it finds; never creates one. A
 * fenced one is told to register, which lifts the fence, as stock tells a removed one. A registration that is not
 * complete yet shows its old version here, so its broker is told to send it again.
 *
 * <p>"Unchanged" is said on the leader's word where this node's own is not enough (design D8). Where the leader refuses
 * or says nothing in time, the broker is told to register: it takes any error code for "unchanged" ({@code
 * BrokerOuterAPI.needRegister} looks at the answer under {@code SUCCESS} only), and a registration is held and judged
 * as one. Sent oneway as a heartbeat, a refused one ends its connection, as with 904. A native broker that names its
 * epoch is told what is the case instead: that it has gone, or that no leader said so in time.
 */
public final class QueryDataVersionHandler {
    private final BrokerActivity liveness;
    private final LeaseRenewals renewals;

    public QueryDataVersionHandler(BrokerActivity liveness, LeaseRenewals renewals) {
        this.liveness = liveness;
        this.renewals = renewals;
    }

    /** On the event loop of the call's peer. */
    public void handle(RequestContext context, QueryDataVersionRequest request) {
        Optional<MemberRecord> member = registered(context, request);
        if (member.isEmpty() && context.namedEpoch() != null) {
            context.reply(NativeHeartbeats.unknownEpoch(context.namedEpoch()));
            return;
        }
        boolean needsConfirmation =
                member.isPresent() && renewals.needsConfirmation(context.connection(), member.get());
        member.ifPresent(found -> liveness.recordHeartbeat(found.key(), found.epoch()));
        Optional<MemberRecord> live = member.filter(found -> !found.isFenced());
        if (!needsConfirmation || isChanged(live, request)) {
            context.reply(answer(context, live, isChanged(live, request)));
            return;
        }
        context.releaseView();
        renewals.confirm(context, member.get()).thenAccept(outcome -> {
            context.refreshView();
            if (outcome instanceof Outcome.Refused && context.header().oneway()) {
                context.closeInstead();
            } else if (outcome.isSuccess()) {
                Optional<MemberRecord> now = registered(context, request).filter(found -> !found.isFenced());
                context.reply(answer(context, now, isChanged(now, request)));
            } else if (context.namedEpoch() == null) {
                context.reply(answer(context, Optional.empty(), true));
            } else {
                context.reply(
                        outcome instanceof Outcome.Refused
                                ? NativeHeartbeats.unknownEpoch(context.namedEpoch())
                                : context.failure(outcome));
            }
        });
    }

    private static Optional<MemberRecord> registered(RequestContext context, QueryDataVersionRequest request) {
        return Optional.ofNullable(context.view()
                        .memberByAddress(
                                request.broker().name(), request.broker().address()))
                .filter(found -> found.cluster().equals(request.broker().cluster()))
                .filter(context::matchesEpochOf);
    }

    private static boolean isChanged(Optional<MemberRecord> live, QueryDataVersionRequest request) {
        return !live.map(found -> found.dataVersion().equals(request.version())).orElse(false);
    }

    private static Response answer(RequestContext context, Optional<MemberRecord> live, boolean changed) {
        TreeMap<String, String> fields = new TreeMap<>();
        fields.put("changed", Boolean.toString(changed));
        if (context.header().marked()) {
            live.ifPresent(
                    found -> NativeHeartbeats.suggestInterval(context.view(), found.heartbeatTimeoutMillis(), fields));
        }
        return Response.ok(
                fields,
                live.map(found -> DataVersionBody.encode(found.dataVersion())).orElse(EncodedBody.EMPTY));
    }
}
