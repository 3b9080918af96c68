package io.github.raftns.namesrv.testing;

import com.alipay.sofa.jraft.util.timer.Timer;
import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.broker.liveness.LivenessService;
import io.github.raftns.namesrv.broker.proposal.ProposalLimits;
import io.github.raftns.namesrv.broker.proposal.ProposalManager;
import io.github.raftns.namesrv.broker.provisional.WithoutQuorum;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.node.NodeCore;
import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.StateAudit;
import io.github.raftns.namesrv.request.ClusterAdministration;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.NodeInfo;
import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.namesrv.request.access.AccessPolicy;
import io.github.raftns.namesrv.request.access.NodeSecrets;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.request.health.EventLoopLagMonitor;
import io.github.raftns.namesrv.request.health.IsolationMonitor;
import io.github.raftns.namesrv.request.health.NodeCondition;
import io.github.raftns.namesrv.request.health.PauseDetector;
import io.github.raftns.namesrv.server.handler.Administration;
import io.github.raftns.namesrv.server.handler.RequestRelay;
import io.github.raftns.namesrv.server.handler.RequestRouter;
import io.github.raftns.namesrv.server.watch.WatchLimits;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Runs a {@link NodeCore} on manual time and an {@link InMemoryLog}, without a network. The test says which node leads.
 *
 * <p>A node that stands alone is n1 and leads, and scripts answer for its peers and brokers. It samples the lag of its
 * event loop, and its other periodic tasks run only if a test starts them. Nodes that {@link #startMember} starts share
 * their time and their log, and run all their tasks.
 */
public final class TestNode {
    public static final History HISTORY = History.first(new UUID(0, 1));

    public static final ProposalLimits UNLIMITED = new ProposalLimits(Long.MAX_VALUE, Long.MAX_VALUE);

    public static final List<Member> MEMBERS = List.of(Nodes.N1, Nodes.N2, Nodes.N3);

    /** Ordinal of RocketMQ 5.3.3. */
    private static final int VERSION = 479;

    /** Connects a node to the log, to its peers and to the brokers' addresses. */
    public record Links(
            Proposer proposer, Forwarder forwarder, FailoverPeers failoverPeers, NodeCore.BrokerConnections brokers) {}

    public final InMemoryLog log;
    public final ManualTime time;
    public final ManualWorkers workers = new ManualWorkers();
    public final LeadershipWatch leadership = new LeadershipWatch();
    public final ScriptedForwarder forwarder = new ScriptedForwarder();
    public final ScriptedBarrier barrier = new ScriptedBarrier();
    public final ScriptedProber prober = new ScriptedProber();
    public final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    public final TestPeer peer = new TestPeer();
    public final ProposalManager proposals;
    public final LivenessService liveness;
    public final NodeCore core;
    public final RecordedActivity activity = new RecordedActivity();
    public final IsolationMonitor isolation;
    public final PauseDetector pauseDetector;
    public final ManualWorkers loop = new ManualWorkers();
    public final EventLoopLagMonitor eventLoopLag;
    final Audit audit = new Audit();
    final ScriptedConfiguration configuration = new ScriptedConfiguration();
    public long leaderAgeMillis;
    public final RefusalLog refusals;
    public final AccessControl access;
    public ClusterAdministration admin = (request, sender) -> {
        throw new AssertionError("no cluster command is expected");
    };

    public NodeCondition condition = new NodeCondition(true, false, List.of(), List.of(), NodeCondition.Security.NONE);
    public RuntimeException leaderAgeFault; // thrown once
    public Runnable beforeLeaderAge = () -> {}; // run once

    public final RequestRouter router;

    private final List<Timers.Timer> periodicTasks = new ArrayList<>();
    private int periodicTasksBeforePortsOpened;
    private boolean ended;

    public TestNode() {
        this(AdmissionLimits.DEFAULT);
    }

    public TestNode(AdmissionLimits admissionLimits) {
        this(admissionLimits, Long.MAX_VALUE);
    }

    public TestNode(AdmissionLimits admissionLimits, long tableBytesMax) {
        NodeCore.Config config = new NodeCore.Config(
                new NodeInfo("test", HISTORY, Nodes.N1, 42, "1.0", MEMBERS, 0, 0),
                Optional.empty(),
                WithoutQuorum.KEEP_ROUTES,
                LivenessLimits.DEFAULT,
                HandlerLimits.DEFAULT,
                new ProposalLimits(Long.MAX_VALUE, tableBytesMax),
                admissionLimits,
                WatchLimits.DEFAULT,
                BodyLimits.defaults());
        InMemoryLog ownLog = new InMemoryLog();
        this(config, new ManualTime(), ownLog, ownLog.views(), TestNode::scriptedLinks);
        log.publishThrough(core);
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        time.every(EventLoopLagMonitor.INTERVAL, eventLoopLag::sample); // or the node would seem to lag
    }

    private TestNode(
            NodeCore.Config config,
            ManualTime time,
            InMemoryLog log,
            RouteViewHolder views,
            Function<TestNode, Links> linksOf) {
        this.time = time;
        this.log = log;
        refusals = new RefusalLog(time);
        access = new AccessControl(AccessPolicy.NONE, config.node().self().id(), time, refusals);
        NodeMetrics metrics = new NodeMetrics(registry);
        Links links = linksOf.apply(this);
        core = new NodeCore(
                config,
                new NodeCore.Raft(
                        views,
                        leadership,
                        this::leaderAge,
                        () -> MEMBERS,
                        links.proposer(),
                        barrier,
                        links.forwarder(),
                        links.failoverPeers(),
                        log::snapshot),
                NodeCores.threads(time, new ProcessTimers(), workers, loop),
                links.brokers(),
                metrics,
                new NodeCore.Interceptor() {
                    @Override
                    public BrokerActivity activity(LivenessService real) {
                        return activity.passingOnTo(real);
                    }
                });
        proposals = core.proposals();
        liveness = core.liveness();
        isolation = core.isolation();
        pauseDetector = core.pauses();
        eventLoopLag = core.loopLag();
        router = core.remotingRouter(
                new Administration(
                        access,
                        configuration,
                        () -> condition,
                        (request, sender) -> admin.handle(request, sender),
                        audit),
                metrics,
                RequestRelay.NONE);
    }

    /**
     * Starts one of the {@link #MEMBERS} on the log's present state. The caller passes the later entries to its core,
     * and publishes who leads.
     */
    public static TestNode startMember(Member self, ManualTime time, InMemoryLog log, Links links) {
        NodeCore.Config config =
                NodeCores.config(self, MEMBERS, WithoutQuorum.AUTO, LivenessLimits.DEFAULT, HandlerLimits.DEFAULT);
        TestNode node = new TestNode(config, time, log, new RouteViewHolder(), _ -> links);
        node.core.reset(log.views().view().at(), log.reads());
        node.core.start();
        node.periodicTasksBeforePortsOpened = node.periodicTasks.size();
        node.core.portsOpened();
        return node;
    }

    private Links scriptedLinks() {
        return new Links(
                log,
                forwarder,
                (member, call, timeout) -> CompletableFuture.completedStage(Optional.empty()),
                new NodeCore.BrokerConnections(prober, new RememberedPaths(), (address, notice, timeout) -> {
                    throw new AssertionError("no notice is expected");
                }));
    }

    public int periodicTasksSincePortsOpened() {
        return periodicTasks.size() - periodicTasksBeforePortsOpened;
    }

    /** Ends the node's process, so that none of its timers runs again. */
    public void end() {
        ended = true;
        periodicTasks.forEach(Timers.Timer::cancel);
        leadership.publish(Nodes.noLeader(Integer.MAX_VALUE));
    }

    public RecordedCall ask(Request request) {
        return ask(request, peer, null);
    }

    public RecordedCall ask(Request request, TestPeer from) {
        return ask(request, from, null);
    }

    public RecordedCall askAsAdmin(NativeRequest request) {
        AdminToken token = AdminToken.random();
        access.use(new NodeSecrets(List.of(token), "", List.of()));
        RecordedCall call = RecordedCall.ofAdmin(request, peer, token, time.millis());
        router.handle(call);
        time.advance(Duration.ZERO);
        return call;
    }

    public RecordedCall askExtended(Request request) {
        return ask(request, peer, Extensions.PLAIN);
    }

    public RecordedCall ask(Request request, Extensions extensions) {
        return ask(request, peer, extensions);
    }

    public RecordedCall ask(Request request, TestPeer from, Extensions extensions) {
        return ask(request, from, extensions, VERSION);
    }

    /** @param version the RocketMQ version ordinal in the request's header */
    public RecordedCall ask(Request request, TestPeer from, Extensions extensions, int version) {
        RecordedCall call =
                new RecordedCall(new RequestHeader(0, version, 1, false, HeaderForm.JSON, extensions), request, from);
        router.handle(call);
        time.advance(Duration.ZERO); // liveness has a thread of its own
        return call;
    }

    public RecordedCall register(Brokers broker) {
        return ask(request(broker, 0));
    }

    public double count(String meter, String tag, String value) {
        return registry.counter(meter, tag, value).count();
    }

    public static RegisterBrokerRequest request(Brokers broker, long mappingTimestamp) {
        return request(broker, body(broker, mappingTimestamp), 0);
    }

    public static RegisterBrokerRequest request(Brokers broker, String body, int crc32) {
        return RegistrationRequests.request(broker, body, crc32);
    }

    public static String body(Brokers broker, long mappingTimestamp) {
        return RegistrationRequests.body(broker, mappingTimestamp);
    }

    /** Has results for index 5 only. */
    static final class Audit implements StateAudit {
        @Override
        public Optional<String> digestAt(long index) {
            return index == 5 ? Optional.of("d5") : Optional.empty();
        }

        @Override
        public Range known() {
            return new Range(3, 9);
        }

        @Override
        public Optional<Recount> recount(long index) {
            return index == 5
                    ? Optional.of(new Recount("d5", "r5", "v5", List.of("r0", "r1"), List.of("v0")))
                    : Optional.empty();
        }

        @Override
        public Optional<Bucket> bucket(long index, int bucket) {
            return index == 5
                    ? Optional.of(
                            new Bucket(List.of(new Row("topic/b/t", "d" + bucket)), List.of(new Row("topic/b/u", "e"))))
                    : Optional.empty();
        }
    }

    private long leaderAge() {
        Runnable first = beforeLeaderAge;
        beforeLeaderAge = () -> {};
        first.run();
        if (leaderAgeFault != null) {
            RuntimeException fault = leaderAgeFault;
            leaderAgeFault = null;
            throw fault;
        }
        return leaderAgeMillis;
    }

    /** Runs tasks on the test's time until the process ends. */
    private final class ProcessTimers implements Timers, WallClock {
        @Override
        public Timer after(Duration delay, Runnable task) {
            return time.after(delay, () -> {
                if (!ended) {
                    task.run();
                }
            });
        }

        @Override
        public Timer every(Duration delay, Runnable task) {
            Timer timer = time.every(delay, task);
            periodicTasks.add(timer);
            return timer;
        }

        @Override
        public long millis() {
            return time.millis();
        }
    }
}
