package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.broker.address.BrokerContacts;
import io.github.raftns.namesrv.broker.registration.HeartbeatHandler;
import io.github.raftns.namesrv.broker.registration.ProvisionalRequests;
import io.github.raftns.namesrv.broker.registration.QueryDataVersionHandler;
import io.github.raftns.namesrv.broker.registration.RegisterBrokerHandler;
import io.github.raftns.namesrv.broker.registration.UnregisterBrokerHandler;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.RequestContextFactory;
import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.namesrv.request.access.BrokerScope;
import io.github.raftns.namesrv.request.access.OuterPortRules;
import io.github.raftns.namesrv.request.access.Privilege;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.rpc.message.ChangePermissionRequest;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.message.ClusterTopicsRequest;
import io.github.raftns.rpc.message.DeleteKvRequest;
import io.github.raftns.rpc.message.DeleteTopicRequest;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.GetKvRequest;
import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.InvalidRequest;
import io.github.raftns.rpc.message.ListKvRequest;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.MemberGroupRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.PutKvRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.ReadConfigRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.SequencedRequest;
import io.github.raftns.rpc.message.SystemTopicsRequest;
import io.github.raftns.rpc.message.TopicListRequest;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.message.UnsupportedRequest;
import io.github.raftns.rpc.message.UpdateConfigRequest;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.server.RequestHandler;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches each decoded request on the main or the outer port to its handler, unless {@link AccessControl} or
 * the {@link OuterPortRules} refuse it. {@code rpc.server} calls it on the connection's event loop. Connection events
 * are passed on to the {@link ConnectionTracker}.
 *
 * <p>CONTRIBUTING.md lists the steps of adding a request.
 */
public final class RequestRouter implements RequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RequestRouter.class);

    record Handlers(
            RegisterBrokerHandler registerBroker,
            UnregisterBrokerHandler unregisterBroker,
            QueryDataVersionHandler queryDataVersion,
            HeartbeatHandler heartbeat,
            LookupRouteHandler lookupRoute,
            MemberGroupHandler memberGroups,
            NativeLookups nativeLookups,
            ListingHandler listings,
            NativeHandler nativeCodes,
            KvHandler kv,
            PermissionHandler permissions,
            TopicHandler topics,
            ConfigHandler config,
            UnsupportedHandler unsupported) {}

    private final String clusterId;
    private final AccessControl access;
    private final Optional<OuterPortRules> outerPort;
    private final BrokerScope.Registered registered = this::clusterOf;
    private final RequestContextFactory contexts;
    private final ConnectionTracker connections;
    private final ConnectedClients clients;
    private final FreshReads reads;
    private final Optional<ProvisionalRequests> provisional;
    private final BrokerContacts contacts;
    private final RequestRelay relay;
    private final Handlers handlers;

    RequestRouter(
            String clusterId,
            AccessControl access,
            Optional<OuterPortRules> outerPort,
            RequestContextFactory contexts,
            ConnectionTracker connections,
            ConnectedClients clients,
            FreshReads reads,
            Optional<ProvisionalRequests> provisional,
            BrokerContacts contacts,
            RequestRelay relay,
            Handlers handlers) {
        this.provisional = provisional;
        this.clusterId = clusterId;
        this.access = access;
        this.outerPort = outerPort;
        this.contexts = contexts;
        this.connections = connections;
        this.clients = clients;
        this.reads = reads;
        this.contacts = contacts;
        this.relay = relay;
        this.handlers = handlers;
    }

    @Override
    public void handle(Call call) {
        clients.requestReceived(call.peer(), call.header(), call.request());
        Optional<Response> wrongPort = outerPort.isPresent() ? outerPort.get().wrongPort(call) : Optional.empty();
        if (wrongPort.isPresent()) {
            call.reply(wrongPort.get());
            return;
        }
        AccessDecision decision =
                outerPort.isPresent() ? outerPort.get().decide(call, registered) : access.decide(call, registered);
        // A cluster command has rules of its own, which the AdminGateway applies.
        if (decision.refusal().isPresent() && call.header().code() != RequestCode.ADMINISTER_CLUSTER) {
            refuse(call, decision);
            return;
        }
        if (isForAnotherCluster(call)) {
            call.reply(Response.error(ResponseCode.OTHER_CLUSTER, "this node belongs to cluster " + clusterId));
            return;
        }
        if (decision.refusal().isEmpty()) {
            clients.requestAllowed(call.peer(), call.header(), call.request());
        }
        RequestContext context = contextsFor(call).create(call, decision);
        if (relay.answer(context, call)) {
            return;
        }
        BrokerSender broker = BrokerSender.of(call.request());
        if (broker != null) {
            contacts.requested(broker, call.peer().connectionId(), call.request() instanceof UnregisterBrokerRequest);
        }
        if (broker == null || provisional.isEmpty() || !provisional.get().answer(context, call.request(), broker)) {
            dispatch(context, call.request());
        }
        // Only after the dispatch: a handler needs to see how long the broker was silent before this request.
        // Under an enforced policy only a broker's own requests count, or lookups would keep a revoked broker routed.
        if (!access.isEnforcing() || Privilege.of(call.header().code()) == Privilege.REGISTER) {
            connections.requestReceived(call.peer());
        }
    }

    private RequestContextFactory contextsFor(Call call) {
        return provisional.isEmpty() ? contexts : provisional.get().contextsFor(call, contexts);
    }

    /** Refuses a request, which then takes no permit and does not count as a heartbeat. */
    private void refuse(Call call, AccessDecision decision) {
        RequestContext context = contexts.create(call, decision);
        if (call.header().code() == RequestCode.LOOKUP_ROUTE && !call.header().extended()) {
            context.closeInstead(); // on any error code a stock producer creates the topic on default brokers
            return;
        }
        context.reply(
                Response.error(ResponseCode.NO_PERMISSION, decision.refusal().orElseThrow()));
    }

    private Optional<ClusterName> clusterOf(BrokerName name) {
        return Optional.ofNullable(contexts.currentView().group(name))
                .filter(GroupView::hasLiveReplica)
                .map(group -> group.row().cluster());
    }

    private boolean isForAnotherCluster(Call call) {
        String named = call.header().extended() ? call.header().extensions().cluster() : null;
        return named != null && !named.equals(clusterId);
    }

    @Override
    public void opened(Peer peer) {
        clients.opened(peer);
        connections.opened(peer);
    }

    @Override
    public void closed(Peer peer, Ending ending) {
        clients.closed(peer);
        connections.closed(peer, ending);
        provisional.ifPresent(requests -> requests.closed(peer, ending));
    }

    private void dispatch(RequestContext context, Request any) {
        switch (any) {
            case LookupRouteRequest request -> lookUp(context, request);
            case RegisterBrokerRequest request -> handlers.registerBroker().handle(context, request);
            case UnregisterBrokerRequest request ->
                reads.whenEpochApplied(
                        context, () -> handlers.unregisterBroker().handle(context, request));
            case ClusterInfoRequest _ ->
                reads.whenFresh(context, () -> handlers.listings().clusterInfo(context));
            case TopicListRequest topics ->
                reads.whenFresh(context, () -> handlers.listings().topicList(context, topics));
            case QueryDataVersionRequest request ->
                reads.whenEpochApplied(
                        context, () -> handlers.queryDataVersion().handle(context, request));
            case MemberGroupRequest request ->
                reads.whenFresh(context, () -> handlers.memberGroups().handle(context, request));
            case HeartbeatRequest request ->
                reads.whenEpochApplied(context, () -> handlers.heartbeat().handle(context, request));
            case NativeRequest request -> dispatchNative(context, request);
            case PutKvRequest request -> handlers.kv().put(context, request);
            case GetKvRequest request ->
                reads.whenFresh(context, () -> handlers.kv().get(context, request));
            case DeleteKvRequest request -> handlers.kv().delete(context, request);
            case ListKvRequest request ->
                reads.whenFresh(context, () -> handlers.kv().list(context, request));
            case ChangePermissionRequest request -> handlers.permissions().handle(context, request);
            case DeleteTopicRequest request -> handlers.topics().delete(context, request);
            case RegisterTopicRequest request -> handlers.topics().put(context, request);
            case SequencedRequest request -> {
                context.joinSession(request.number());
                dispatch(context, request.write());
            }
            case ClusterTopicsRequest request ->
                reads.whenFresh(context, () -> handlers.listings().clusterTopics(context, request));
            case SystemTopicsRequest _ ->
                reads.whenFresh(context, () -> handlers.listings().systemTopics(context));
            case UnitTopicsRequest request ->
                reads.whenFresh(context, () -> handlers.listings().unitTopics(context, request));
            case UpdateConfigRequest request -> handlers.config().update(context, request);
            case ReadConfigRequest _ -> handlers.config().read(context);
            case InvalidRequest request ->
                context.reply(
                        context.header().extended()
                                ? Response.error(ResponseCode.SYSTEM_ERROR, request.problem())
                                : FrameworkReplies.invalid(request));
            case UnsupportedRequest request -> handlers.unsupported().handle(context, request);
        }
    }

    @SuppressWarnings("IllegalCatch") // on any error code a stock producer creates the topic on default brokers
    private void lookUp(RequestContext context, LookupRouteRequest request) {
        if (context.header().extended()) {
            reads.whenFresh(context, () -> handlers.nativeLookups().lookUpOne(context, request));
            return;
        }
        try {
            handlers.lookupRoute().handle(context, request);
        } catch (RuntimeException fault) {
            LOG.error("event=lookup-failed topic={}", Printable.field(request.topic()), fault);
            context.closeInstead();
        }
    }

    private void dispatchNative(RequestContext context, NativeRequest request) {
        switch (request.code()) {
            case RequestCode.LOOKUP_TOPICS ->
                reads.whenFresh(context, () -> handlers.nativeLookups().lookUpMany(context, request));
            case RequestCode.FIND_TOKEN -> {
                String file = context.peer().isLocal() ? access.tokenFile() : "";
                context.reply(Response.ok(EncodedBody.owning(file.getBytes(StandardCharsets.UTF_8))));
            }
            case RequestCode.REPLACE_OUTER_ADDRESS ->
                reads.whenLatest(context, () -> handlers.nativeCodes().handle(context, request));
            case RequestCode.DIGEST_AT,
                    RequestCode.BROKER_TABLE,
                    RequestCode.RECOUNT,
                    RequestCode.RECOUNT_BUCKET,
                    RequestCode.EXPLAIN_TOPIC,
                    RequestCode.LIST_EVENTS,
                    RequestCode.KV_NAMESPACES ->
                reads.whenFresh(context, () -> handlers.nativeCodes().handle(context, request));
            // The other codes never wait. For example, a client asks for the status to learn how fresh the node is.
            default -> handlers.nativeCodes().handle(context, request);
        }
    }
}
