package io.github.raftns.namesrv.handler;

import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.registration.HeartbeatHandler;
import io.github.raftns.namesrv.registration.LeaseRenewals;
import io.github.raftns.namesrv.registration.QueryDataVersionHandler;
import io.github.raftns.namesrv.registration.RegisterBrokerHandler;
import io.github.raftns.namesrv.registration.UnregisterBrokerHandler;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.RequestContext;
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
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RequestVisitor;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.SequencedRequest;
import io.github.raftns.rpc.message.SystemTopicsRequest;
import io.github.raftns.rpc.message.TopicListRequest;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.message.UnsupportedRequest;
import io.github.raftns.rpc.message.UpdateConfigRequest;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.server.RequestHandler;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands each request to the handler of its kind, and tells liveness what connections say of brokers: that they speak,
 * whatever they say, and that they ended. Called by {@code rpc.server} on event loops.
 */
public final class RequestRouter implements RequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RequestRouter.class);

    /** How often a connection's frames are noted as signs of life; reports go out no more often. */
    private static final Duration SIGN_INTERVAL = Duration.ofMillis(500);

    private final HandlerDependencies handlerContext;
    private final RegisterBrokerHandler registerBroker;
    private final UnregisterBrokerHandler unregisterBroker;
    private final LookupRouteHandler lookupRoute;
    private final NativeLookups nativeLookups;
    private final FreshReads reads;
    private final ListingHandler listings;
    private final QueryDataVersionHandler queryDataVersion;
    private final HeartbeatHandler heartbeat;
    private final NativeHandler nativeCodes;
    private final KvHandler kv;
    private final PermissionHandler permissions;
    private final TopicHandler topics;
    private final ConfigHandler config;
    private final LeaseRenewals renewals;

    RequestRouter(HandlerDependencies handlerContext, HandlerLimits limits) {
        this.handlerContext = handlerContext;
        this.renewals = new LeaseRenewals(handlerContext, limits.renewalFreshness());
        this.registerBroker = new RegisterBrokerHandler(handlerContext, limits, renewals);
        this.unregisterBroker = new UnregisterBrokerHandler(handlerContext, renewals);
        this.lookupRoute = new LookupRouteHandler(handlerContext, limits);
        this.nativeLookups = new NativeLookups(handlerContext);
        this.reads = new FreshReads(handlerContext);
        this.listings = new ListingHandler(handlerContext);
        this.queryDataVersion = new QueryDataVersionHandler(handlerContext, renewals);
        this.heartbeat = new HeartbeatHandler(handlerContext, renewals);
        this.nativeCodes = new NativeHandler(handlerContext, limits.sessionIdle());
        AdminWrites writes = new AdminWrites(handlerContext);
        this.kv = new KvHandler(writes);
        this.permissions = new PermissionHandler(writes);
        this.topics = new TopicHandler(writes);
        this.config = new ConfigHandler(handlerContext, writes);
    }

    @Override
    public void handle(Call call) {
        if (isForAnotherCluster(call)) {
            call.reply(Response.error(
                    ResponseCode.OTHER_CLUSTER,
                    "this node belongs to cluster " + handlerContext.nodeInfo().clusterId()));
            return;
        }
        call.request().accept(new Dispatch(new RequestContext(call, handlerContext)));
        BrokerConnection connection = BrokerConnection.find(call.peer());
        if (connection != null) {
            signOfLife(connection); // after the request itself: a renewal asks how long its broker was silent
        }
    }

    @Override
    public boolean handleBeginning(Call call, int missingBytes) {
        // native brokers do not repeat their tables
        return !call.header().marked()
                && call.request() instanceof RegisterBrokerRequest request
                && registerBroker.renewByBeginning(call, request, missingBytes);
    }

    private boolean isForAnotherCluster(Call call) {
        String named = call.header().marked() ? call.header().marks().cluster() : null;
        return named != null && !named.equals(handlerContext.nodeInfo().clusterId());
    }

    private void signOfLife(BrokerConnection connection) {
        BrokerConnection.Registered heard =
                connection.takeDueHeartbeat(handlerContext.clock().nanoTime(), SIGN_INTERVAL.toNanos());
        if (heard != null) {
            MemberRecord member = handlerContext.views().view().member(heard.broker());
            if (member != null && member.epoch().equals(heard.epoch())) {
                handlerContext.liveness().recordHeartbeat(heard.broker(), heard.epoch());
            }
        }
    }

    @Override
    public void opened(Peer peer) {
        handlerContext.isolation().opened(peer);
    }

    @Override
    public void closed(Peer peer, Ending ending) {
        handlerContext.isolation().closed(peer);
        handlerContext.watches().closed(peer);
        BrokerConnection connection = BrokerConnection.find(peer);
        if (connection != null) {
            boolean counts = counts(connection, ending);
            connection.markClosed(renewals.abandoned(), counts);
            handlerContext.liveness().closed(peer.connectionId(), counts);
        }
    }

    /**
     * Whether the end of the connection may mean the end of its brokers (design D11). It does not where they had reason
     * to give this node up: no answer for too long, a late or bad one shortly before, a standstill, an event loop that
     * is seconds behind, or a node that hears no leader and may be the one that is cut off. Nor does it ever of native
     * brokers, which change nodes as they see fit: one that ends without a goodbye is found by its silence.
     */
    private boolean counts(BrokerConnection connection, Ending ending) {
        return ending.byPeer()
                && !connection.isNative()
                && !connection.replies().hasRecentFailure(handlerContext.clock().nanoTime())
                && !handlerContext.pauseDetector().isRecent()
                && !handlerContext.eventLoopLag().wasLateRecently()
                && !handlerContext.isolation().isLeaderSilent();
    }

    /** Stock's own text. */
    static Response notSupported(int code) {
        return Response.error(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, " request type " + code + " not supported");
    }

    private final class Dispatch implements RequestVisitor<Void> {
        private final RequestContext context;

        Dispatch(RequestContext context) {
            this.context = context;
        }

        @Override
        public Void on(RegisterBrokerRequest request) {
            registerBroker.handle(context, request);
            return null;
        }

        @Override
        public Void on(UnregisterBrokerRequest request) {
            reads.whenEpochApplied(context, () -> unregisterBroker.handle(context, request));
            return null;
        }

        @Override
        @SuppressWarnings(
                "IllegalCatch") // R5: a stock producer reacts to any error code by creating the topic elsewhere
        public Void on(LookupRouteRequest request) {
            if (context.header().marked()) {
                reads.whenFresh(context, () -> nativeLookups.lookUpOne(context, request));
                return null;
            }
            try {
                lookupRoute.handle(context, request);
            } catch (RuntimeException fault) {
                LOG.error("event=lookup-failed topic={}", request.topic(), fault);
                context.closeInstead();
            }
            return null;
        }

        @Override
        public Void on(ClusterInfoRequest request) {
            reads.whenFresh(context, () -> listings.clusterInfo(context));
            return null;
        }

        @Override
        public Void on(TopicListRequest request) {
            reads.whenFresh(context, () -> listings.topicList(context));
            return null;
        }

        @Override
        public Void on(QueryDataVersionRequest request) {
            reads.whenEpochApplied(context, () -> queryDataVersion.handle(context, request));
            return null;
        }

        @Override
        public Void on(MemberGroupRequest request) {
            reads.whenFresh(
                    context,
                    () -> context.reply(Response.ok(context.view().memberGroup(request.cluster(), request.name()))));
            return null;
        }

        @Override
        public Void on(HeartbeatRequest request) {
            reads.whenEpochApplied(context, () -> heartbeat.handle(context, request));
            return null;
        }

        @Override
        public Void on(NativeRequest request) {
            switch (request.code()) {
                case RequestCode.LOOKUP_TOPICS -> reads.whenFresh(
                        context, () -> nativeLookups.lookUpMany(context, request));
                case RequestCode.DIGEST_AT,
                        RequestCode.BROKER_TABLE,
                        RequestCode.RECOUNT,
                        RequestCode.RECOUNT_BUCKET,
                        RequestCode.KV_NAMESPACES -> reads.whenFresh(
                        context, () -> nativeCodes.handle(context, request));
                    // what a node says of itself is asked to find out how fresh it is
                default -> nativeCodes.handle(context, request);
            }
            return null;
        }

        @Override
        public Void on(PutKvRequest request) {
            kv.put(context, request);
            return null;
        }

        @Override
        public Void on(GetKvRequest request) {
            reads.whenFresh(context, () -> kv.get(context, request));
            return null;
        }

        @Override
        public Void on(DeleteKvRequest request) {
            kv.delete(context, request);
            return null;
        }

        @Override
        public Void on(ListKvRequest request) {
            reads.whenFresh(context, () -> kv.list(context, request));
            return null;
        }

        @Override
        public Void on(ChangePermissionRequest request) {
            permissions.handle(context, request);
            return null;
        }

        @Override
        public Void on(DeleteTopicRequest request) {
            topics.delete(context, request);
            return null;
        }

        @Override
        public Void on(RegisterTopicRequest request) {
            topics.put(context, request);
            return null;
        }

        @Override
        public Void on(SequencedRequest request) {
            context.setWriteNumber(request.number());
            return request.write().accept(this);
        }

        @Override
        public Void on(ClusterTopicsRequest request) {
            reads.whenFresh(context, () -> listings.clusterTopics(context, request));
            return null;
        }

        @Override
        public Void on(SystemTopicsRequest request) {
            reads.whenFresh(context, () -> listings.systemTopics(context));
            return null;
        }

        @Override
        public Void on(UnitTopicsRequest request) {
            reads.whenFresh(context, () -> listings.unitTopics(context, request));
            return null;
        }

        @Override
        public Void on(UpdateConfigRequest request) {
            config.update(context, request);
            return null;
        }

        @Override
        public Void on(ReadConfigRequest request) {
            config.read(context);
            return null;
        }

        @Override
        public Void on(InvalidRequest request) {
            context.reply(
                    context.header().marked()
                            ? Response.error(ResponseCode.SYSTEM_ERROR, request.problem())
                            : FrameworkReplies.invalid(request));
            return null;
        }

        @Override
        public Void on(UnsupportedRequest request) {
            context.reply(notSupported(request.code()));
            return null;
        }
    }
}
