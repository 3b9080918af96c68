package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.broker.failover.FailoverService;
import io.github.raftns.namesrv.broker.liveness.BrokerDirectory;
import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.broker.liveness.LivenessService;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.namesrv.broker.provisional.ProvisionalRoutes;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.node.NodeCore;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.server.handler.RequestRelay;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.machine.AppliedBatch;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.namesrv.testing.NodeCores;
import io.github.raftns.namesrv.testing.RememberedPaths;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.rpc.server.RequestHandler;
import io.github.raftns.store.memory.MemoryStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs one node's real state machine and {@link NodeCore} on one thread, with simulated sockets, disk and log. The log,
 * the saved state and the reachable addresses survive a crash.
 */
public final class SimulatedNode {
    private static final LivenessLimits LIMITS = LivenessLimits.DEFAULT;

    /** A pause longer than this is seen by the node itself. */
    private static final long NOTICED = 1_600 * EventScheduler.MILLI;

    private record Waiting(long index, Consumer<Outcome> next) {}

    private record Showing(long index, Runnable next) {}

    /** A pause that the node itself sees. */
    private record NoticedPause(long from, long to) {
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
    private BrokerHosts addresses;

    // of one process
    private NodeTime time;
    private MemoryStore store;
    private StateMachine machine;
    private RouteViewHolder views;
    private LeadershipWatch leadership;
    private NodeCore core;
    private LeaderApi proposals;
    private RequestHandler remotingPort;
    private RequestHandler controllerPort;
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
    private boolean portsOpen;
    private long upSince;
    private long pausedUntil;
    private long leaderSince;
    private final List<NoticedPause> noticedPauses = new ArrayList<>();
    private long resumed;
    private Consumer<SimulatedNode> afterApply = node -> {};

    public SimulatedNode(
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

    public static Member member(int number) {
        return new Member(
                new NodeId("n" + number),
                new HostPort("10.9.0." + number, 9_876),
                new HostPort("10.9.0." + number, 19_876));
    }

    /** @param after runs after each applied batch */
    public void connect(
            PeerTrafficListener hears,
            SimulatedRaft log,
            Function<Member, SimulatedNode> others,
            BrokerHosts asked,
            Consumer<SimulatedNode> after) {
        listener = hears;
        raft = log;
        nodes = others;
        addresses = asked;
        afterApply = after;
    }

    public int number() {
        return number;
    }

    /** Returns the result that this node sees when the broker answers on this connection. */
    PeerAnswer answer(long connection) {
        return overrides.answer(connection);
    }

    public Member member() {
        return members.get(number);
    }

    public NodeTime time() {
        return time;
    }

    public Leadership belief() {
        return leadership.current();
    }

    LivenessService liveness() {
        return core.liveness();
    }

    FailoverService failover() {
        return core.failover();
    }

    /** Reports this node's own requests to the listener, and passes them on. */
    private LeaderApi overheard(LeaderApi own) {
        return new LeaderApi() {
            @Override
            public CompletionStage<Outcome> handle(LeaderRequest request) {
                listener.handedOver(SimulatedNode.this, request);
                return own.handle(request).whenComplete((outcome, _) -> listener.answered(request, outcome));
            }

            @Override
            public HeartbeatReportResult handleReport(HeartbeatReport report) {
                return own.handleReport(report);
            }
        };
    }

    LeaderApi leaderApi() {
        return proposals;
    }

    StateMachine machine() {
        return machine;
    }

    public RouteViewHolder views() {
        return views;
    }

    /** Returns the view from which a stock client's lookup is answered. */
    public RouteView viewFor(TopicName topic) {
        return core.provisionalRoutes().orElseThrow().viewThat(view -> view.hasRoute(topic));
    }

    /** Returns whether stock brokers get their replies here although nothing is committed. */
    boolean answersWithoutLeader() {
        return core.provisionalRoutes().filter(ProvisionalRoutes::takesBrokers).isPresent();
    }

    public boolean isUp() {
        return up;
    }

    public boolean isRunning() {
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
        startWithClosedPorts(kept);
        openPorts();
    }

    public void startWithClosedPorts(int kept) {
        time = new NodeTime(world, rate);
        store = new MemoryStore();
        machine = new StateMachine(store);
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
        portsOpen = false;
        build();
        applyCommitted();
    }

    /** Lets brokers connect. */
    public void openPorts() {
        portsOpen = true;
        core.portsOpened();
    }

    public boolean arePortsOpen() {
        return up && portsOpen;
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
        Proposer proposer = overrides.proposer(raft.proposer(this));
        SimulatedForwarder peers = new SimulatedForwarder(this, nodes, links, listener);
        core = new NodeCore(
                NodeCores.config(
                        member(),
                        members,
                        overrides.withoutQuorum(),
                        overrides.limits(LIMITS),
                        overrides.handlerLimits(handlerLimits())),
                new NodeCore.Raft(
                        views,
                        leadership,
                        this::leaderAge,
                        () -> members,
                        proposer,
                        overrides.barrier(raft.barrier(this)),
                        overrides.forwarder(peers),
                        peers,
                        store::snapshot),
                NodeCores.threads(overrides.clock(this, time), time, time::run, time::run),
                new NodeCore.BrokerConnections(
                        overrides.prober(new FromHere()),
                        paths,
                        (address, notice, timeout) -> addresses.send(this, address, notice, timeout)),
                metrics,
                new NodeCore.Interceptor() {
                    @Override
                    public BrokerDirectory directory(BrokerDirectory real) {
                        return overrides.directory(real);
                    }

                    @Override
                    public LeaderApi localLeader(LeaderApi real) {
                        return overheard(overrides.leaderApi(real, proposer, views));
                    }
                });
        proposals = overrides.leaderApi(core.proposals(), proposer, views);
        remotingPort = core.remotingRouter(NodeCores.openAdministration(), metrics, RequestRelay.NONE);
        controllerPort = core.controllerRouter(NodeCores.openAdministration());
        core.start();
    }

    /** Ends the process. The caller resets its connections. */
    public void crash() {
        up = false;
        time.end();
    }

    public void pause(long nanos) {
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
                    noticedPauses.add(new NoticedPause(from, resumed));
                }
                stopped.goOn();
            }
        });
    }

    /** Returns for how long this node has led since that time, without the pauses that it has noticed. */
    long ranAsLeader(long since) {
        long start = Math.max(since, leaderSince);
        return world.now()
                - start
                - noticedPauses.stream().mapToLong(each -> each.since(start)).sum();
    }

    long leaderSince() {
        return leaderSince;
    }

    /** When it last went on after a pause. */
    long resumedAt() {
        return resumed;
    }

    public void stick() {
        stuckSince = world.now();
    }

    public void unstick() {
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
                noticedPauses.clear();
            }
            if (belief.isLeader()) {
                heardLeader();
            }
        });
    }

    /** Records that a leader has answered this node, or that a majority has answered it as the leader. */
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

    /** Returns when a proposal that is made now reaches the log, which is never before an earlier proposal. */
    long nextAppend(long wanted) {
        lastAppend = Math.max(lastAppend + 1, wanted);
        return lastAppend;
    }

    void knowsCommitted(int index) {
        known = Math.max(known, index);
    }

    public int applied() {
        return applied;
    }

    /** Passes the entry's outcome to {@code next} once this node has applied that entry. */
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
            core.applied(done.applied(), done.changes());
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

    public RequestHandler remotingPort() {
        return remotingPort;
    }

    public RequestHandler controllerPort() {
        return controllerPort;
    }

    /** Returns what the end of a connection is taken for. */
    Ending ending(boolean byPeer) {
        return overrides.ending(new Ending(byPeer));
    }

    /** Returns how often this transition has happened since the last call. */
    long newTransitions(Transition transition) {
        return transitions.sinceLast(transition);
    }

    /** Probes the brokers' addresses from this node. */
    private final class FromHere implements Prober {
        @Override
        public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
            return addresses.ask(SimulatedNode.this, address, timeout);
        }

        @Override
        public void keepOnly(Set<BrokerAddress> addressesOfBrokers) {}
    }
}
