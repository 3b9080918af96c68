package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.broker.address.AddressVerifier;
import io.github.raftns.namesrv.broker.address.BrokerContacts;
import io.github.raftns.namesrv.broker.failover.FailoverService;
import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.broker.liveness.BrokerDirectory;
import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.broker.liveness.LivenessService;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.namesrv.broker.probe.ProvenAddresses;
import io.github.raftns.namesrv.broker.probe.ReachabilityStore;
import io.github.raftns.namesrv.broker.probe.SharedProber;
import io.github.raftns.namesrv.broker.proposal.PendingTables;
import io.github.raftns.namesrv.broker.proposal.ProposalLimits;
import io.github.raftns.namesrv.broker.proposal.ProposalManager;
import io.github.raftns.namesrv.broker.proposal.RowPurger;
import io.github.raftns.namesrv.broker.provisional.ApplyProgress;
import io.github.raftns.namesrv.broker.provisional.ProvisionalRoutes;
import io.github.raftns.namesrv.broker.provisional.WithoutQuorum;
import io.github.raftns.namesrv.broker.registration.DeletionGrace;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.forwarding.SubmitLimits;
import io.github.raftns.namesrv.replication.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.LeaderAge;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.NodeInfo;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.request.health.EventLoopLagMonitor;
import io.github.raftns.namesrv.request.health.IsolationMonitor;
import io.github.raftns.namesrv.request.health.PauseDetector;
import io.github.raftns.namesrv.request.session.IdleSessions;
import io.github.raftns.namesrv.request.session.SessionLimits;
import io.github.raftns.namesrv.server.handler.Administration;
import io.github.raftns.namesrv.server.handler.ConnectedClients;
import io.github.raftns.namesrv.server.handler.FailedLookups;
import io.github.raftns.namesrv.server.handler.HandlerDependencies;
import io.github.raftns.namesrv.server.handler.HandlerWiring;
import io.github.raftns.namesrv.server.handler.RequestRelay;
import io.github.raftns.namesrv.server.handler.RequestRouter;
import io.github.raftns.namesrv.server.watch.WatchLimits;
import io.github.raftns.namesrv.server.watch.WatchManager;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.inspect.LostBrokers;
import io.github.raftns.namesrv.state.inspect.TopicRemovals;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.machine.StoredEvents;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.RequestHandler;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import io.github.raftns.store.Reads;
import io.github.raftns.store.StoreSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Builds and runs the logic of one node: liveness, failover, proposals, watches, provisional routes and the request
 * handlers. It opens no socket or file and starts no thread, so the simulations run the same node as production does.
 *
 * <p>Its owner calls {@link #start} once the state is loaded, {@link #portsOpened} when requests can arrive, and
 * {@link #applied} or {@link #reset} on the apply thread. All other methods may be called on any thread.
 */
public final class NodeCore {
    /**
     * Says who the node is, and holds its limits.
     *
     * @param controllerAddress where brokers dial its controller port, if it has one
     */
    public record Config(
            NodeInfo node,
            Optional<HostPort> controllerAddress,
            WithoutQuorum withoutQuorum,
            LivenessLimits liveness,
            HandlerLimits handlers,
            ProposalLimits proposals,
            AdmissionLimits admission,
            WatchLimits watches,
            BodyLimits bodies) {}

    /**
     * Connects the node to the replicated log and to the other members.
     *
     * @param views where the node publishes what is applied
     * @param members the current ones, this node included
     * @param state opens the applied rows, which the caller closes
     */
    public record Raft(
            RouteViewHolder views,
            LeadershipWatch leadership,
            LeaderAge leaderAge,
            Supplier<List<Member>> members,
            Proposer proposer,
            ReadBarrier barrier,
            Forwarder forwarder,
            FailoverPeers failoverPeers,
            Supplier<StoreSnapshot> state) {}

    /**
     * Names the clocks and the threads.
     *
     * @param timer runs everything that has no thread of its own
     * @param eventLoops the threads that read the sockets, whose lag the node measures; not those of the outer port
     */
    public record Threads(
            MonotonicClock clock,
            WallClock wallClock,
            Timers timer,
            Timers liveness,
            Timers failover,
            Timers watches,
            Timers provisional,
            Executor proposals,
            Executor workers,
            List<Executor> eventLoops) {}

    /**
     * Connects the node to the addresses at which brokers listen.
     *
     * @param provenAddresses keeps those that have answered, across restarts
     */
    public record BrokerConnections(
            Prober prober, ReachabilityStore provenAddresses, FailoverService.Brokers notices) {}

    /** Lets a test observe the calls between the node's components, or plant a bug in them. */
    public interface Interceptor {
        Interceptor NONE = new Interceptor() {};

        default BrokerDirectory directory(BrokerDirectory real) {
            return real;
        }

        default BrokerActivity activity(LivenessService real) {
            return real;
        }

        /** Returns the handler of the writes that this node submits while it is the leader. */
        default LeaderApi localLeader(LeaderApi real) {
            return real;
        }
    }

    private final Config config;
    private final Raft raft;
    private final Threads threads;
    private final NodeMetrics metrics;

    private final EventLoopLagMonitor loopLag;
    private final PauseDetector pauses;
    private final IsolationMonitor isolation;
    private final ApplyProgress progress;
    private final AddressVerifier addresses;
    private final LivenessService liveness;
    private final BrokerActivity activity;
    private final FailoverService failover;
    private final PendingTables pendingTables;
    private final ProposalManager proposals;
    private final WriteSubmitter submitter;
    private final WatchManager watches;
    private final DeletionGrace deletions;
    private final Optional<ProvisionalRoutes> provisional;
    private final LostBrokers lostBrokers;
    private final TopicRemovals topicRemovals;
    private final FailedLookups failedLookups;
    private final ConnectedClients clients = new ConnectedClients();

    private volatile boolean portsOpen;

    public NodeCore(Config config, Raft raft, Threads threads, BrokerConnections brokers, NodeMetrics metrics) {
        this(config, raft, threads, brokers, metrics, Interceptor.NONE);
    }

    /** All components are built in this one method, so that the compiler checks their order. */
    public NodeCore(
            Config config,
            Raft raft,
            Threads threads,
            BrokerConnections brokers,
            NodeMetrics metrics,
            Interceptor interceptor) {
        this.config = config;
        this.raft = raft;
        this.threads = threads;
        this.metrics = metrics;
        NodeId self = config.node().self().id();
        MonotonicClock clock = threads.clock();

        loopLag = new EventLoopLagMonitor(threads.eventLoops(), clock);
        pauses = new PauseDetector(clock);
        failedLookups = new FailedLookups(threads.clock());
        lostBrokers = new LostBrokers(this::events, threads.wallClock()::millis);
        topicRemovals = new TopicRemovals(this::events, threads.wallClock()::millis);
        isolation = new IsolationMonitor(
                raft.leaderAge(),
                config.handlers().maxStaleness(),
                config.withoutQuorum().keepsClients(),
                metrics);

        progress = new ApplyProgress(
                () -> raft.views().view().at().index(), config.handlers().maxStaleness(), clock);

        BrokerContacts contacts = new BrokerContacts(clock, this::routedView);
        SharedProber prober = new SharedProber(brokers.prober(), loopLag, clock);
        ProvenAddresses proven = new ProvenAddresses(brokers.provenAddresses());
        addresses = new AddressVerifier(
                new AddressVerifier.Ports(
                        this::otherMembers,
                        raft.failoverPeers(),
                        contacts,
                        () -> failover().roles(),
                        clock),
                config.liveness().timeout());
        liveness = new LivenessService(
                new LivenessService.Ports(
                        self,
                        raft.members(),
                        interceptor.directory(new ViewBrokerDirectory(raft.views())),
                        raft.leadership(),
                        raft.forwarder(),
                        raft.proposer(),
                        raft.barrier(),
                        prober,
                        loopLag,
                        proven,
                        contacts,
                        clock,
                        threads.wallClock(),
                        threads.liveness(),
                        metrics),
                config.liveness());
        activity = interceptor.activity(liveness);
        failover = new FailoverService(
                new FailoverService.Ports(
                        self,
                        raft.views(),
                        raft.leadership(),
                        raft.leaderAge(),
                        raft.failoverPeers(),
                        addresses,
                        raft.proposer(),
                        raft.barrier(),
                        prober,
                        proven,
                        brokers.notices(),
                        loopLag,
                        threads.failover(),
                        clock,
                        threads.wallClock(),
                        metrics),
                config.proposals().tableBytesMax());

        pendingTables = new PendingTables(threads.timer());
        proposals = new ProposalManager(
                new ProposalManager.Ports(
                        raft.views(),
                        raft.leadership(),
                        raft.proposer(),
                        raft.barrier(),
                        liveness,
                        pendingTables,
                        clock,
                        threads.wallClock(),
                        threads.proposals(),
                        metrics),
                config.proposals());
        submitter = new WriteSubmitter(
                new WriteSubmitter.Ports(
                        self,
                        raft.leadership(),
                        interceptor.localLeader(proposals),
                        raft.forwarder(),
                        raft.barrier(),
                        clock,
                        threads.timer(),
                        threads.proposals(),
                        metrics),
                SubmitLimits.DEFAULT);
        deletions = new DeletionGrace(clock);

        watches = new WatchManager(
                raft.views().view(),
                new WatchManager.Ports(threads.watches(), clock, isolation::isIsolated, metrics),
                config.watches(),
                config.handlers().hostSharePercent());
        provisional = config.withoutQuorum().hasProvisionalRoutes()
                ? Optional.of(new ProvisionalRoutes(
                        new ProvisionalRoutes.Ports(
                                raft.views(),
                                raft.state(),
                                watches::notifyOfAll,
                                contacts,
                                threads.provisional(),
                                clock,
                                threads.wallClock()),
                        config.liveness().timeout(),
                        config.proposals().tableBytesMax(),
                        config.withoutQuorum()))
                : Optional.empty();
    }

    /** Starts the periodic tasks, and returns the handle that stops them. Those of failover end with its thread. */
    public Timers.Timer start() {
        Timers timer = threads.timer();
        IdleSessions idleSessions = new IdleSessions(
                new IdleSessions.Ports(
                        raft.views(), raft.leadership(), raft.proposer(), threads.clock(), timer, metrics),
                SessionLimits.DEFAULT);
        RowPurger purger = new RowPurger(raft.views(), raft.leadership(), raft.proposer(), threads.clock());
        List<Timers.Timer> tasks = new ArrayList<>(List.of(
                liveness.start(),
                idleSessions.start(),
                purger.start(timer),
                pauses.start(timer),
                timer.every(EventLoopLagMonitor.INTERVAL, loopLag::sample),
                timer.every(IsolationMonitor.INTERVAL, this::checkIsolation)));
        provisional.ifPresent(routes -> tasks.add(routes.start(this::isWithoutLeader, raft.leaderAge()::millis)));
        return () -> tasks.forEach(Timers.Timer::cancel);
    }

    /** Starts failover. A leader without a controller port also elects masters, from other members' heartbeats. */
    public void portsOpened() {
        portsOpen = true;
        failover.start();
    }

    /** Publishes the route view after a batch of entries. */
    public void applied(AppliedPoint point, List<RouteChange> changes) {
        RouteView before = raft.views().view();
        deletions.applied(changes);
        raft.views().publish(point, changes);
        watches.applied(before, changes, raft.views().view());
        failover.viewChanged();
    }

    /** Publishes the route view of a whole state, at the start or after a snapshot. */
    public void reset(AppliedPoint point, Reads rows) {
        raft.views().reset(point, sink -> StateRows.forEach(rows, sink));
        watches.reset(raft.views().view());
        failover.viewChanged();
    }

    /** Returns a new set of handlers for the remoting port, which count their requests in {@code requestMetrics}. */
    public RequestRouter remotingRouter(Administration administration, NodeMetrics requestMetrics, RequestRelay relay) {
        AdmissionLimits limits = config.node().outerPort() == 0
                ? config.admission()
                : config.admission().withoutOuterShare();
        AdmissionControl admission = new AdmissionControl(limits, requestMetrics);
        return HandlerWiring.createRouter(
                dependencies(administration, admission, threads.workers(), requestMetrics),
                config.handlers(),
                clients,
                relay);
    }

    /** The outer port has its own handlers and workers, and its own share of the limits on the requests in flight. */
    public RequestRouter outerRouter(Administration administration, Executor workers) {
        AdmissionControl admission = new AdmissionControl(config.admission().outerShare(), metrics::outerSheds);
        return HandlerWiring.createOuterRouter(
                dependencies(administration, admission, workers, metrics), config.handlers(), clients);
    }

    public RequestHandler controllerRouter(Administration administration) {
        AdmissionControl admission = new AdmissionControl(config.admission(), metrics);
        return HandlerWiring.createControllerRouter(
                dependencies(administration, admission, threads.workers(), metrics), config.handlers());
    }

    public LivenessService liveness() {
        return liveness;
    }

    public FailoverService failover() {
        return failover;
    }

    public ProposalManager proposals() {
        return proposals;
    }

    public AddressVerifier addresses() {
        return addresses;
    }

    public IsolationMonitor isolation() {
        return isolation;
    }

    public PauseDetector pauses() {
        return pauses;
    }

    public EventLoopLagMonitor loopLag() {
        return loopLag;
    }

    WriteSubmitter submitter() {
        return submitter;
    }

    WatchManager watches() {
        return watches;
    }

    ConnectedClients clients() {
        return clients;
    }

    LostBrokers lostBrokers() {
        return lostBrokers;
    }

    TopicRemovals topicRemovals() {
        return topicRemovals;
    }

    /** Returns empty under {@code keep-routes}. */
    public Optional<ProvisionalRoutes> provisionalRoutes() {
        return provisional;
    }

    boolean hasProvisionalRoutes() {
        return provisional.filter(ProvisionalRoutes::isInUse).isPresent();
    }

    /** Opens the history of events, which the caller closes. */
    EventHistory events() {
        return new StoredEvents(raft.state().get());
    }

    private HandlerDependencies dependencies(
            Administration administration, AdmissionControl admission, Executor workers, NodeMetrics requestMetrics) {
        return new HandlerDependencies(
                config.node(),
                administration,
                raft.views(),
                raft.leadership(),
                raft.leaderAge(),
                submitter,
                pendingTables,
                raft.barrier(),
                activity,
                isolation,
                pauses,
                loopLag,
                this::events,
                proposals::refusedReportsOf,
                proposals::nameConflicts,
                lostBrokers,
                topicRemovals,
                failedLookups,
                watches,
                deletions,
                new RegistrationBodyDecoder(config.bodies()),
                admission,
                threads.clock(),
                threads.timer(),
                workers,
                requestMetrics,
                provisional,
                addresses,
                config.controllerAddress(),
                failover);
    }

    private RouteView routedView() {
        return provisional.map(ProvisionalRoutes::view).orElseGet(raft.views()::view);
    }

    private List<Member> otherMembers() {
        return raft.members().get().stream()
                .filter(member -> !member.id().equals(config.node().self().id()))
                .toList();
    }

    /** Before the ports open there are no clients to disconnect. */
    private void checkIsolation() {
        if (portsOpen) {
            isolation.check();
        }
    }

    /** A leader from which the node applies nothing counts as none. Isolation takes two checks, unlike a mere pause. */
    private boolean isWithoutLeader() {
        boolean isStuck = progress.standsStill() && raft.leaderAge().isBehind() && isolation.isIsolated();
        return portsOpen
                && isolation.isLeaderSilent()
                && (isStuck || !raft.leadership().current().hasLeader());
    }
}
