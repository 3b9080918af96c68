package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.broker.address.BrokerContacts;
import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.broker.liveness.LivenessService;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.namesrv.broker.probe.ProvenAddresses;
import io.github.raftns.namesrv.broker.probe.SharedProber;
import io.github.raftns.namesrv.broker.proposal.PendingTables;
import io.github.raftns.namesrv.broker.proposal.ProposalManager;
import io.github.raftns.namesrv.broker.registration.DeletionGrace;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.node.ViewBrokerDirectory;
import io.github.raftns.namesrv.replication.forwarding.SubmitLimits;
import io.github.raftns.namesrv.replication.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.HeartbeatReport;
import io.github.raftns.namesrv.replication.leadership.HeartbeatReportResult;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.StateAudit;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.NodeInfo;
import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.request.health.EventLoopLagMonitor;
import io.github.raftns.namesrv.request.health.IsolationMonitor;
import io.github.raftns.namesrv.request.health.NodeCondition;
import io.github.raftns.namesrv.request.health.PauseDetector;
import io.github.raftns.namesrv.server.handler.HandlerDependencies;
import io.github.raftns.namesrv.server.handler.HandlerWiring;
import io.github.raftns.namesrv.server.handler.NodeConfiguration;
import io.github.raftns.namesrv.server.handler.RequestRouter;
import io.github.raftns.namesrv.server.watch.WatchLimits;
import io.github.raftns.namesrv.server.watch.WatchManager;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.command.AppliedPoint;
import io.github.raftns.namesrv.state.command.ClusterSetting;
import io.github.raftns.namesrv.state.command.ClusterSettings;
import io.github.raftns.namesrv.state.command.LeaderRequest;
import io.github.raftns.namesrv.state.command.Outcome;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.machine.AppliedBatch;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RememberedPaths;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.rpc.transport.HostShares;
import io.github.raftns.store.memory.MemoryStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs one node's real state machine, view, proposal manager, liveness and handlers on one thread, with simulated
 * sockets, disk and log. The log, the saved state and the reachable addresses survive a crash.
 */
final class SimulatedNode {
    private static final LivenessLimits LIMITS = LivenessLimits.DEFAULT;

    /** A pause longer than this is seen by the node itself. */
    private static final long NOTICED = 1_600 * EventScheduler.MILLI;

    private record Waiting(long index, Consumer<Outcome> next) {}

    private record Showing(long index, Runnable next) {}

    /** A pause that the node itself sees. */
    private record Stand(long from, long to) {
        long since(long start) {
            return Math.max(0, to - Math.max(from, start));
        }
    }

    private final EventScheduler world;
    private final SimulatedNetwork links;
    private final int number;
    private final List<Member> members;
    private final double rate;
    private final NodeOverrides overrides;
    private final RememberedPaths paths = new RememberedPaths();
    private SimulatedRaft raft;
    private PeerTrafficListener listener;
    private Function<Member, SimulatedNode> nodes;
    private SimulatedAddresses addresses;

    // of one process
    private NodeTime time;
    private StateMachine machine;
    private RouteViewHolder views;
    private LeadershipWatch leadership;
    private LivenessService liveness;
    private DeletionGrace deletions;
    private LeaderApi proposals;
    private RequestRouter router;
    private TransitionCounters transitions;
    private long contactNanos;
    private boolean everHeard;
    private int known;
    private long lastAppend;
    private int applied;
    private final List<Waiting> waiting = new ArrayList<>();
    private final List<Showing> showing = new ArrayList<>();
    private long alone;
    private long unheard;
    private long stuckSince = -1;
    private boolean up;
    private long upSince;
    private long pausedUntil;
    private long leaderSince;
    private final List<Stand> stands = new ArrayList<>();
    private long resumed;
    private Consumer<SimulatedNode> afterApply = node -> {};

    SimulatedNode(
            EventScheduler world,
            SimulatedNetwork links,
            int number,
            List<Member> members,
            double rate,
            NodeOverrides overrides) {
        this.world = world;
        this.links = links;
        this.number = number;
        this.members = members;
        this.rate = rate;
        this.overrides = overrides;
    }

    static Member member(int number) {
        return new Member(
                new NodeId("n" + number),
                new HostPort("10.9.0." + number, 9_876),
                new HostPort("10.9.0." + number, 19_876));
    }

    /** @param after runs after each applied batch */
    void connect(
            PeerTrafficListener hears,
            SimulatedRaft log,
            Function<Member, SimulatedNode> others,
            SimulatedAddresses asked,
            Consumer<SimulatedNode> after) {
        listener = hears;
        raft = log;
        nodes = others;
        addresses = asked;
        afterApply = after;
    }

    int number() {
        return number;
    }

    /** What an answer on that connection is taken for. */
    PeerAnswer answer(long connection) {
        return overrides.answer(connection);
    }

    Member member() {
        return members.get(number);
    }

    NodeTime time() {
        return time;
    }

    Leadership belief() {
        return leadership.current();
    }

    LivenessService liveness() {
        return liveness;
    }

    /** For this node's own work. */
    private LeaderApi overheard(LeaderApi own) {
        return new LeaderApi() {
            @Override
            public CompletionStage<Outcome> handle(LeaderRequest request) {
                listener.handedOver(SimulatedNode.this, request);
                return own.handle(request);
            }

            @Override
            public HeartbeatReportResult handleReport(HeartbeatReport report) {
                return own.handleReport(report);
            }
        };
    }

    LeaderApi desk() {
        return proposals;
    }

    StateMachine machine() {
        return machine;
    }

    RouteViewHolder window() {
        return views;
    }

    boolean isUp() {
        return up;
    }

    boolean isRunning() {
        return up && time.isRunning();
    }

    long upSince() {
        return upSince;
    }

    /**
     * A process begins, with what was kept of the state.
     *
     * @param kept entries that the kept state has seen
     */
    void start(int kept) {
        time = new NodeTime(world, rate);
        machine = new StateMachine(new MemoryStore());
        views = new RouteViewHolder();
        leadership = new LeadershipWatch();
        everHeard = false;
        known = kept;
        lastAppend = 0;
        applied = 0;
        waiting.clear();
        showing.clear();
        stuckSince = -1;
        pausedUntil = 0;
        up = true;
        upSince = world.now();
        build();
        applyCommitted();
    }

    /** The simulated tables are small. So that they are offered too, all nodes but the last offer any size. */
    private HandlerLimits handlerLimits() {
        HandlerLimits usual = HandlerLimits.DEFAULT;
        return new HandlerLimits(
                usual.maxStaleness(),
                usual.unknownTopicWait(),
                usual.renewalFreshness(),
                member().equals(members.get(members.size() - 1)) ? usual.offeredBytesMin() : 0,
                usual.sessionIdle(),
                usual.hostSharePercent());
    }

    private void build() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        NodeMetrics metrics = new NodeMetrics(registry);
        transitions = new TransitionCounters(registry);
        Executor here = task -> time.run(task);
        Proposer proposer = overrides.proposer(raft.proposer(this));
        ReadBarrier barrier = overrides.barrier(raft.barrier(this));
        Forwarder forwarder = overrides.forwarder(new SimulatedForwarder(this, nodes, links, listener));
        EventLoopLagMonitor noLoops = new EventLoopLagMonitor(List.of(), time);
        deletions = new DeletionGrace(time);
        BrokerContacts contacts = new BrokerContacts(time, views::view);
        liveness = new LivenessService(
                new LivenessService.Ports(
                        member().id(),
                        () -> members,
                        overrides.roll(new ViewBrokerDirectory(views)),
                        leadership,
                        forwarder,
                        proposer,
                        barrier,
                        new SharedProber(overrides.prober(new FromHere()), noLoops, time),
                        noLoops,
                        new ProvenAddresses(paths),
                        contacts,
                        overrides.livenessClock(this, time),
                        time,
                        time,
                        metrics),
                overrides.limits(LIMITS));
        PendingTables pendingTables = new PendingTables(time);
        proposals = overrides.desk(
                new ProposalManager(
                        new ProposalManager.Ports(
                                views,
                                leadership,
                                proposer,
                                barrier,
                                liveness,
                                pendingTables,
                                time,
                                time,
                                here,
                                metrics),
                        TestNode.UNLIMITED),
                proposer,
                views);
        WriteSubmitter submitter = new WriteSubmitter(
                new WriteSubmitter.Ports(
                        member().id(), leadership, overheard(proposals), forwarder, barrier, time, time, here, metrics),
                SubmitLimits.DEFAULT);
        IsolationMonitor isolation =
                new IsolationMonitor(this::leaderAge, HandlerLimits.DEFAULT.maxStaleness(), false, metrics);
        PauseDetector pauses = new PauseDetector(time);
        router = HandlerWiring.createRouter(
                new HandlerDependencies(
                        new NodeInfo("simulated", History.first(new UUID(0, 1)), member(), number, "1", members, 0),
                        new NoConfiguration(),
                        views,
                        leadership,
                        this::leaderAge,
                        () -> new NodeCondition(true, false, List.of(), List.of(), NodeCondition.Security.NONE),
                        AccessControl.off(),
                        (request, sender) -> {
                            throw new AssertionError("no cluster command is sent here");
                        },
                        submitter,
                        pendingTables,
                        barrier,
                        liveness,
                        isolation,
                        pauses,
                        noLoops,
                        new NoAudit(),
                        () -> {
                            throw new AssertionError("no event is asked for here");
                        },
                        topic -> List.of(),
                        nobodyWatches(metrics),
                        deletions,
                        new RegistrationBodyDecoder(BodyLimits.defaults()),
                        new AdmissionControl(AdmissionLimits.DEFAULT, metrics),
                        time,
                        time,
                        here,
                        metrics,
                        Optional.empty(),
                        Nodes.verifierWithoutMembers(contacts, time),
                        Optional.empty(),
                        List::of,
                        (request, requester) -> CompletableFuture.failedStage(new AssertionError("no failover here"))),
                overrides.door(handlerLimits()));
        liveness.start();
        time.every(PauseDetector.BEAT, pauses::beat);
        time.every(IsolationMonitor.INTERVAL, isolation::check);
    }

    /** On a time that stands still: what it would do is no part of the game. */
    private WatchManager nobodyWatches(NodeMetrics metrics) {
        ManualTime still = new ManualTime();
        return new WatchManager(
                views.view(),
                new WatchManager.Ports(still, still, () -> false, metrics),
                WatchLimits.DEFAULT,
                HostShares.WHOLE_PERCENT);
    }

    /** The process ends; its connections are reset by whoever keeps them. */
    void crash() {
        up = false;
        time.end();
    }

    void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, world.now() + nanos);
        if (!time.isPaused()) {
            time.pause();
            wakeLater(time, world.now());
        }
    }

    private void wakeLater(NodeTime stopped, long from) {
        world.after(pausedUntil - world.now(), () -> {
            if (!stopped.equals(time)) {
                return; // that process has ended
            }
            if (world.now() < pausedUntil) {
                wakeLater(stopped, from);
            } else {
                resumed = world.now();
                if (resumed - from > NOTICED) {
                    stands.add(new Stand(from, resumed));
                }
                stopped.goOn();
            }
        });
    }

    /** For how long since then it was leader and ran. */
    long ranAsLeader(long since) {
        long start = Math.max(since, leaderSince);
        return world.now()
                - start
                - stands.stream().mapToLong(each -> each.since(start)).sum();
    }

    long leaderSince() {
        return leaderSince;
    }

    /** When it last went on after a pause. */
    long resumedAt() {
        return resumed;
    }

    void stick() {
        stuckSince = world.now();
    }

    void unstick() {
        stuckSince = -1;
    }

    boolean isStuck() {
        return stuckSince >= 0;
    }

    long stuckFor(long now) {
        return now - stuckSince;
    }

    void aloneFor(long more) {
        alone = more == 0 ? 0 : alone + more;
    }

    long alone() {
        return alone;
    }

    void unheardFor(long more) {
        unheard = more == 0 ? 0 : unheard + more;
    }

    long unheard() {
        return unheard;
    }

    void publish(Leadership belief) {
        time.run(() -> {
            boolean enters = belief.isLeader() && !belief.equals(leadership.current());
            leadership.publish(belief);
            if (enters) {
                leaderSince = world.now();
                stands.clear();
            }
            if (belief.isLeader()) {
                heardLeader();
            }
        });
    }

    /** A leader answered this node, or a majority this leader. */
    void heardLeader() {
        contactNanos = time.nanoTime();
        everHeard = true;
    }

    private long leaderAge() {
        if (leadership.current().isLeader() && alone == 0) {
            heardLeader();
        }
        return everHeard ? (time.nanoTime() - contactNanos) / EventScheduler.MILLI : -1;
    }

    /** When a proposal made now gets to the log, not before those made earlier. */
    long nextAppend(long wanted) {
        lastAppend = Math.max(lastAppend + 1, wanted);
        return lastAppend;
    }

    void knowsCommitted(int index) {
        known = Math.max(known, index);
    }

    int applied() {
        return applied;
    }

    /** Runs once this node has applied that entry, with what came of it. */
    void whenApplied(long index, Consumer<Outcome> next) {
        waiting.add(new Waiting(index, next));
    }

    void whenShown(long index, Runnable next) {
        if (applied >= index) {
            next.run();
        } else {
            showing.add(new Showing(index, next));
        }
    }

    /** Applies what it knows to be committed. */
    void applyCommitted() {
        while (applied < known && applied < raft.entries().size()) {
            SimulatedRaft.Entry entry = raft.entries().get(applied);
            Batch batch = machine.begin();
            Outcome outcome =
                    batch.apply(new LogIndex(applied + 1L), entry.term(), entry.read(overrides, views.view()));
            AppliedBatch done = batch.commit();
            applied++;
            deletions.applied(done.changes());
            views.publish(done.applied(), done.changes());
            afterApply.accept(this);
            tellWaiting(applied, outcome);
        }
    }

    private void tellWaiting(long index, Outcome outcome) {
        List<Waiting> due =
                waiting.stream().filter(each -> each.index() == index).toList();
        waiting.removeAll(due);
        List<Showing> shown =
                showing.stream().filter(each -> each.index() <= index).toList();
        showing.removeAll(shown);
        due.forEach(each -> time.after(Duration.ZERO, () -> each.next().accept(outcome)));
        shown.forEach(each -> time.after(Duration.ZERO, each.next()));
    }

    AppliedPoint point() {
        return machine.applied();
    }

    void handle(Call call) {
        router.handle(call);
    }

    void opened(Peer peer) {
        router.opened(peer);
    }

    void closed(Peer peer, Ending ending) {
        router.closed(peer, overrides.ending(ending));
    }

    /** How often this happened since it was asked last. */
    long newTransitions(Transition transition) {
        return transitions.sinceLast(transition);
    }

    /** Asks from this node. */
    private final class FromHere implements Prober {
        @Override
        public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
            return addresses.ask(SimulatedNode.this, address, timeout);
        }

        @Override
        public void keepOnly(Set<BrokerAddress> addressesOfBrokers) {}
    }

    private static final class NoConfiguration implements NodeConfiguration {
        @Override
        public SortedMap<String, String> values(ClusterSettings settings) {
            return new TreeMap<>();
        }

        @Override
        public SortedMap<ClusterSetting, Boolean> validate(SortedMap<String, String> properties) {
            return new TreeMap<>();
        }
    }

    private static final class NoAudit implements StateAudit {
        @Override
        public Optional<String> digestAt(long index) {
            return Optional.empty();
        }

        @Override
        public Range known() {
            return new Range(0, 0);
        }

        @Override
        public Optional<Recount> recount(long index) {
            return Optional.empty();
        }

        @Override
        public Optional<Bucket> bucket(long index, int bucket) {
            return Optional.empty();
        }
    }
}
