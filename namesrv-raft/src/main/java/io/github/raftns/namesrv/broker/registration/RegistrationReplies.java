package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.address.AddressVerifier;
import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.NodeMetrics.RegistrationResult;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.Configuration;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * Builds and sends the replies to {@code REGISTER_BROKER} (code 103), and counts each result in the metrics. A success
 * also counts as a heartbeat, and the connection remembers the acknowledged epoch. Thread-safe.
 */
public final class RegistrationReplies {
    private final BrokerActivity liveness;
    private final NodeMetrics metrics;
    private final LeaseRenewals renewals;
    private final AddressVerifier addresses;

    public RegistrationReplies(
            BrokerActivity liveness, NodeMetrics metrics, LeaseRenewals renewals, AddressVerifier addresses) {
        this.liveness = liveness;
        this.metrics = metrics;
        this.renewals = renewals;
        this.addresses = addresses;
    }

    /** Returns the error for a broker that claims id 0 without a role. It registers again once it has a role. */
    static Response withoutRole(BrokerIdentity broker) {
        return Response.error(
                ResponseCode.SYSTEM_ERROR,
                broker.address() + " is not routed as the master of " + broker.name()
                        + " until the controller has given it that role; see \"ns failover status\"");
    }

    /** Acknowledges a repeat that was recognised by its fingerprint, without parsing. Runs on the event loop. */
    void recognised(RequestContext context, RegisterBrokerRequest request) {
        metrics.registration(RegistrationResult.RENEWAL_RECOGNISED);
        succeed(context, request.broker(), context.view().at().index());
    }

    /** Acknowledges a registration that was parsed and found to be applied already, as of the given index. */
    private void unchanged(RequestContext context, BrokerIdentity broker, LogIndex index) {
        metrics.registration(RegistrationResult.RENEWAL_PARSED);
        succeed(context, broker, index);
    }

    /** Replies with the outcome of a comparison or a write. */
    void answer(RequestContext context, BrokerIdentity broker, Outcome outcome) {
        context.refreshView();
        switch (outcome) {
            case Outcome.Applied applied -> {
                metrics.registration(RegistrationResult.CHANGED);
                succeed(context, broker, applied.index());
            }
            case Outcome.Unchanged unchanged -> unchanged(context, broker, unchanged.index());
            case Outcome.Refused refused -> {
                metrics.registration(RegistrationResult.REFUSED);
                context.reply(
                        refused.reason() == Refusal.STALE_EPOCH && context.namedEpoch() != null
                                ? NativeHeartbeats.unknownEpoch(context.namedEpoch())
                                : context.failure(outcome));
            }
            case Outcome.Unknown _ -> {
                // It may have been applied under an epoch unknown here, so an unregister must look the epoch up.
                context.peer().execute(() -> context.connection().forget(broker));
                fail(context, context.failure(outcome));
            }
            case Outcome.NotLeader _, Outcome.Overloaded _ -> fail(context, context.failure(outcome));
        }
    }

    void fail(RequestContext context, Response response) {
        metrics.registration(RegistrationResult.FAILED);
        context.reply(response);
    }

    /** Replies to a body that could not be parsed. A shortage of memory that may pass is answered as overload. */
    void rejectBody(PendingRegistration pending, BodyException unreadable) {
        if (unreadable.kind() == BodyException.Kind.NO_MEMORY
                && !pending.permit().isTooLarge()) {
            fail(pending.context(), OutcomeReply.overloaded());
            return;
        }
        metrics.registration(RegistrationResult.REFUSED);
        pending.context().reply(unreadable(unreadable));
    }

    static Response unreadable(BodyException unreadable) {
        return switch (unreadable.kind()) {
            // the same remark and empty fields as stock RocketMQ
            case CHECKSUM ->
                new Response(ResponseCode.SYSTEM_ERROR, "crc32 not match", new TreeMap<>(), EncodedBody.EMPTY);
            case NO_MEMORY ->
                Response.error(
                        ResponseCode.SYSTEM_ERROR,
                        "refused, it is too large: its topic table takes more memory than this node gives to all"
                                + " registrations together");
            case MALFORMED, TOO_LARGE ->
                Response.error(
                        ResponseCode.SYSTEM_ERROR, "Failed to decode RegisterBrokerBody, " + unreadable.getMessage());
        };
    }

    /**
     * @param index a log index at which the registration is known to be applied; a replica with a later epoch is
     *     another registration, which is not acknowledged here
     */
    private void succeed(RequestContext context, BrokerIdentity broker, LogIndex index) {
        Optional<ReplicaRecord> registered = Optional.ofNullable(context.view().replica(broker.key()))
                .filter(replica -> replica.identity().equals(broker))
                .filter(replica -> !replica.epoch().beganAfter(index));
        Optional<Epoch> epoch = registered.map(ReplicaRecord::epoch);
        epoch.ifPresent(found -> liveness.recordHeartbeatAt(broker.key(), found, context.receivedNanos()));
        SortedMap<String, String> fields = new TreeMap<>();
        if (context.header().extended()) {
            registered.ifPresent(replica -> {
                fields.put(ExtensionFields.EPOCH, replica.epoch().toString());
                NativeHeartbeats.suggestInterval(context.view(), replica.heartbeatTimeoutMillis(), fields);
            });
        }
        EncodedBody ordered = orderConfiguration(context.view());
        CompletionStage<SortedMap<String, String>> master = masterFields(context.view(), broker, addresses);
        context.peer().execute(() -> {
            epoch.ifPresent(found -> renewals.acknowledgeRegistration(context.peer(), broker, found));
            context.replyLater(master.thenApply(found -> {
                fields.putAll(found);
                return Response.ok(fields, ordered);
            }));
        });
    }

    /** Returns the reply's body, from which a broker learns which of its topics are ordered. */
    static EncodedBody orderConfiguration(RouteView view) {
        Configuration configuration = view.configuration();
        if (!configuration.settings().isOn(ClusterSetting.RETURN_ORDER_TOPIC_CONFIG_TO_BROKER)) {
            return EncodedBody.EMPTY;
        }
        EncodedBody items = configuration.itemsBody(KvNamespace.ORDER_TOPIC_CONFIG);
        return items == null ? EncodedBody.EMPTY : items;
    }

    /** Returns the fields that tell a slave where its master is. */
    static CompletionStage<SortedMap<String, String>> masterFields(
            RouteView view, BrokerIdentity broker, AddressVerifier addresses) {
        return addresses.masterOf(view, broker).thenApply(found -> {
            SortedMap<String, String> fields = new TreeMap<>();
            found.ifPresent(master -> {
                fields.put("masterAddr", master.address().value());
                if (master.haServerAddress() != null) {
                    fields.put("haServerAddr", master.haServerAddress());
                }
            });
            return fields;
        });
    }
}
