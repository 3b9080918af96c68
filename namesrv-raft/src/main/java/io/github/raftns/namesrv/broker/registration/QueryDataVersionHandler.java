package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.DataVersionBody;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Handles {@code QUERY_DATA_VERSION} (code 322), with which a broker asks whether it must register again. The request
 * counts as a heartbeat of an existing registration, and never creates one. A fenced broker is told to register, as
 * stock RocketMQ tells a removed one, and that lifts the fence. An equal version proves little, so a stock broker is
 * also told to register unless its id is the stored one and its {@link TopicReconciler} has found the topics equal.
 *
 * <p>Where {@link LeaseRenewals} requires it, "unchanged" is first confirmed by the leader. If the leader refuses or
 * does not reply in time, the reply is "changed" and not an error: a stock broker takes any error code for "unchanged"
 * ({@code BrokerOuterAPI.needRegister} reads only {@code SUCCESS} replies), whereas the registration that follows can
 * wait for a leader. A refused oneway request, which serves as a heartbeat, closes its connection as in {@link
 * HeartbeatHandler}. A native broker that names its epoch gets the real cause: the epoch is gone, or no leader replied
 * in time.
 */
public final class QueryDataVersionHandler {
    private final BrokerActivity liveness;
    private final LeaseRenewals renewals;
    private final DeletionGrace deletions;

    public QueryDataVersionHandler(BrokerActivity liveness, LeaseRenewals renewals, DeletionGrace deletions) {
        this.liveness = liveness;
        this.renewals = renewals;
        this.deletions = deletions;
    }

    /** Call it on the connection's event loop. */
    public void handle(RequestContext context, QueryDataVersionRequest request) {
        renewals.inOrder(
                context,
                BrokerSender.of(request.broker()),
                registered(context, request).orElse(null),
                waited -> query(context, request, waited));
    }

    private void query(RequestContext context, QueryDataVersionRequest request, boolean waited) {
        Optional<ReplicaRecord> replica = registered(context, request);
        if (replica.isEmpty() && context.namedEpoch() != null) {
            context.reply(NativeHeartbeats.unknownEpoch(context.namedEpoch()));
            return;
        }
        boolean needsConfirmation =
                replica.isPresent() && (waited || renewals.needsConfirmation(context.connection(), replica.get()));
        // Use the arrival time: the query may have waited behind a registration, and must not cancel a later close.
        replica.ifPresent(found -> liveness.recordHeartbeatAt(found.key(), found.epoch(), context.receivedNanos()));
        Optional<ReplicaRecord> live = replica.filter(found -> !found.isFenced());
        boolean changed = live.isEmpty() || isChanged(context, live.get(), request);
        if (!needsConfirmation || changed) {
            context.reply(answer(context, live, changed));
            return;
        }
        context.releaseView();
        renewals.confirm(context, replica.get()).thenAccept(outcome -> {
            context.refreshView();
            if (outcome instanceof Outcome.Refused && context.header().oneway()) {
                context.closeInstead();
            } else if (outcome.isSuccess()) {
                acknowledgeProcess(context, replica.get());
                Optional<ReplicaRecord> now = registered(context, request).filter(found -> !found.isFenced());
                context.reply(answer(
                        context,
                        now,
                        now.filter(found -> found.dataVersion().equals(request.version()))
                                .isEmpty()));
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

    /**
     * Counts the query as a registration on its connection, since the version is the registered one and the leader has
     * seen no restart. That is too little for a wiped master, whose next registration must decide whether the wipe ends.
     */
    private void acknowledgeProcess(RequestContext context, ReplicaRecord replica) {
        if (!context.view().isWipedMaster(replica.key())) {
            renewals.acknowledgeRegistration(context.peer(), replica.identity(), replica.epoch());
        }
    }

    private static Optional<ReplicaRecord> registered(RequestContext context, QueryDataVersionRequest request) {
        return Optional.ofNullable(context.view()
                        .replicaByAddress(
                                request.broker().name(), request.broker().address()))
                .filter(found -> found.cluster().equals(request.broker().cluster()))
                .filter(context::matchesEpochOf);
    }

    private boolean isChanged(RequestContext context, ReplicaRecord replica, QueryDataVersionRequest request) {
        return !replica.dataVersion().equals(request.version())
                || (!context.header().oneway() && needsTable(context, replica, request.broker()));
    }

    private boolean needsTable(RequestContext context, ReplicaRecord replica, BrokerIdentity broker) {
        RouteView view = context.view();
        GroupView group = view.group(broker.name());
        if (!deletions.ended(view, replica.identity(), replica.actingMaster()).equals(LogIndex.NONE)) {
            return true;
        }
        if (context.header().extended()) {
            // The topic count is optional. Without it no table counts as whole, so the broker would be asked for ever.
            return broker.id().isMaster()
                    && group.row().hasFormerTopics()
                    && context.header().extensions().topics() != null;
        }
        return !replica.identity().equals(broker)
                || (group.takesTopicsFrom(broker, replica.actingMaster())
                        && !TopicReconciler.of(context, BrokerSender.of(broker))
                                .equalsTable(view, broker.name(), replica.dataVersion()));
    }

    private static Response answer(RequestContext context, Optional<ReplicaRecord> live, boolean changed) {
        TreeMap<String, String> fields = new TreeMap<>();
        fields.put("changed", Boolean.toString(changed));
        if (context.header().extended()) {
            live.ifPresent(
                    found -> NativeHeartbeats.suggestInterval(context.view(), found.heartbeatTimeoutMillis(), fields));
        }
        return Response.ok(
                fields,
                live.map(found -> DataVersionBody.encode(found.dataVersion())).orElse(EncodedBody.EMPTY));
    }
}
