package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.broker.registration.BrokerRequestQueues;
import io.github.raftns.namesrv.broker.registration.HeartbeatHandler;
import io.github.raftns.namesrv.broker.registration.LeaseRenewals;
import io.github.raftns.namesrv.broker.registration.ProvisionalRequests;
import io.github.raftns.namesrv.broker.registration.QueryDataVersionHandler;
import io.github.raftns.namesrv.broker.registration.RegisterBrokerHandler;
import io.github.raftns.namesrv.broker.registration.RegistrationProcessor;
import io.github.raftns.namesrv.broker.registration.RegistrationReplies;
import io.github.raftns.namesrv.broker.registration.RegistrationSubmitter;
import io.github.raftns.namesrv.broker.registration.SingleTopicReports;
import io.github.raftns.namesrv.broker.registration.SkippedTopics;
import io.github.raftns.namesrv.broker.registration.StaleRequestGuard;
import io.github.raftns.namesrv.broker.registration.TableOffers;
import io.github.raftns.namesrv.broker.registration.TopicRemover;
import io.github.raftns.namesrv.broker.registration.UnregisterBrokerHandler;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.RequestContextFactory;
import io.github.raftns.namesrv.request.access.OuterPortRules;
import io.github.raftns.namesrv.state.view.AddressView;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.RequestHandler;
import java.util.Optional;

/**
 * Builds the request handlers of a node and the {@link RequestRouter} in front of them. It is the only class that reads
 * {@link HandlerDependencies}: each handler is given just the components that it uses.
 */
public final class HandlerWiring {
    private final HandlerDependencies node;
    private final HandlerLimits limits;

    // Shared between handlers.
    private final RequestContextFactory contexts;
    private final BrokerRequestQueues brokerQueues = new BrokerRequestQueues();
    private final SkippedTopics skippedTopics = new SkippedTopics();
    private final ConnectedClients clients;
    private final LeaseRenewals renewals;
    private final StaleRequestGuard staleRequests;
    private final WorkerReplies workerReplies;
    private final AdminWrites adminWrites;

    private HandlerWiring(
            HandlerDependencies node, HandlerLimits limits, ConnectedClients clients, AddressView addresses) {
        this.clients = clients;
        this.node = node;
        this.limits = limits;
        this.contexts = new RequestContextFactory(
                node.nodeInfo().self().id().value(),
                addresses,
                node.views()::view,
                node.leadership(),
                node.leaderAge(),
                node.clock(),
                new RequestDurations(node.metrics()));
        this.renewals = new LeaseRenewals(
                brokerQueues,
                node.leaderAge(),
                node.submitter(),
                node.liveness(),
                node.clock(),
                node.metrics(),
                limits.renewalFreshness());
        this.staleRequests = new StaleRequestGuard(node.pauseDetector(), node.clock());
        this.workerReplies = new WorkerReplies(node.workers());
        this.adminWrites = new AdminWrites(node.leadership(), node.submitter(), node.admission());
    }

    /** Returns a router with its own handlers and empty caches, which keeps its connections in the given list. */
    public static RequestRouter createRouter(
            HandlerDependencies dependencies, HandlerLimits limits, ConnectedClients clients, RequestRelay relay) {
        return new HandlerWiring(dependencies, limits, clients, AddressView.REGISTERED).router(Optional.empty(), relay);
    }

    /** Returns the router of the outer port. */
    public static RequestRouter createOuterRouter(
            HandlerDependencies node, HandlerLimits limits, ConnectedClients clients) {
        OuterPortRules rules = new OuterPortRules(
                node.administration().access(),
                node.nodeInfo().self().remoting().port());
        return new HandlerWiring(node, limits, clients, AddressView.OUTER)
                .router(Optional.of(rules), RequestRelay.NONE);
    }

    /** Returns the handler of the controller port. */
    public static RequestHandler createControllerRouter(HandlerDependencies node, HandlerLimits limits) {
        HandlerWiring wiring = new HandlerWiring(node, limits, new ConnectedClients(), AddressView.REGISTERED);
        return new ControllerRouter(
                node.nodeInfo().self(),
                node.controllerAddress().orElseThrow(),
                node.administration().access(),
                wiring.contexts,
                node.failover(),
                new ConfigHandler(node.administration().configuration(), wiring.adminWrites));
    }

    private RequestRouter router(Optional<OuterPortRules> outerPort, RequestRelay relay) {
        return new RequestRouter(
                node.nodeInfo().history().id().toString(),
                node.administration().access(),
                outerPort,
                contexts,
                connectionTracker(),
                clients,
                new FreshReads(node.readBarrier(), node.admission()),
                node.provisional()
                        .map(routes -> new ProvisionalRequests(
                                routes, node.admission(), node.decoder(), node.addresses(), renewals)),
                node.addresses().contacts(),
                relay,
                handlers());
    }

    private RequestRouter.Handlers handlers() {
        MemberGroupHandler memberGroups = new MemberGroupHandler(node.addresses());
        return new RequestRouter.Handlers(
                registerBrokerHandler(),
                new UnregisterBrokerHandler(
                        node.submitter(), node.admission(), node.clock(), brokerQueues, node.liveness(), staleRequests),
                new QueryDataVersionHandler(node.liveness(), renewals, node.deletions()),
                new HeartbeatHandler(node.liveness(), renewals),
                new LookupRouteHandler(
                        node.isolation(),
                        node.admission(),
                        node.timers(),
                        node.metrics(),
                        limits,
                        memberGroups,
                        node.failedLookups()),
                memberGroups,
                new NativeLookups(
                        node.isolation(),
                        node.eventLoopLag(),
                        node.admission(),
                        node.clock(),
                        node.metrics(),
                        node.failedLookups(),
                        workerReplies),
                new ListingHandler(node.admission(), workerReplies),
                nativeHandler(),
                new KvHandler(adminWrites),
                new PermissionHandler(adminWrites),
                new TopicHandler(
                        adminWrites,
                        new SingleTopicReports(brokerQueues),
                        node.topicRemovals(),
                        node.admission(),
                        workerReplies),
                new ConfigHandler(node.administration().configuration(), adminWrites),
                new UnsupportedHandler(node.controllerAddress()));
    }

    private RegisterBrokerHandler registerBrokerHandler() {
        RegistrationReplies replies =
                new RegistrationReplies(node.liveness(), node.metrics(), renewals, node.addresses());
        RegistrationProcessor processor = new RegistrationProcessor(
                node.views(),
                node.workers(),
                node.decoder(),
                renewals,
                new RegistrationSubmitter(node.views(), node.submitter(), renewals, node.clock()),
                skippedTopics,
                new TopicRemover(node.submitter()),
                replies);
        TableOffers offers = new TableOffers(
                new TableOffers.Ports(
                        node.views(),
                        node.leadership(),
                        node.submitter(),
                        node.pendingTables(),
                        skippedTopics,
                        processor,
                        replies,
                        node.clock()),
                limits.offeredBytesMin());
        return new RegisterBrokerHandler(
                contexts,
                node.admission(),
                node.liveness(),
                renewals,
                brokerQueues,
                staleRequests,
                node.deletions(),
                node.clock(),
                node.addresses(),
                offers,
                replies);
    }

    private NativeHandler nativeHandler() {
        NativeReplies replies = new NativeReplies(
                node.nodeInfo(),
                node.leadership(),
                node.leaderAge(),
                node.administration().condition(),
                node.liveness(),
                skippedTopics,
                node.administration().audit(),
                node.events(),
                node.controllerAddress().map(HostPort::port).orElse(0),
                node.failover()::groups,
                node.nameConflicts(),
                view -> node.topicRemovals()
                        .unroutedTopics(view)
                        .toLosses(node.lostBrokers().of(view)));
        return new NativeHandler(
                node.administration().cluster(),
                node.leadership(),
                node.submitter(),
                node.admission(),
                limits.sessionIdle(),
                new SessionShares(node.views(), limits.hostSharePercent()),
                replies,
                workerReplies,
                new WatchHandler(node.watches(), node.admission()),
                new InspectionHandler(
                        node.events(),
                        node.refusedReports(),
                        node.nameConflicts(),
                        node.failover()::groups,
                        skippedTopics,
                        node.leadership(),
                        node.isolation(),
                        clients,
                        node.failedLookups(),
                        node.provisional(),
                        workerReplies),
                new DrainHandler(adminWrites),
                new OuterAddressHandler(adminWrites),
                node.failover());
    }

    private ConnectionTracker connectionTracker() {
        return new ConnectionTracker(
                node.views(),
                node.liveness(),
                node.isolation(),
                node.pauseDetector(),
                node.eventLoopLag(),
                node.watches(),
                node.clock());
    }
}
