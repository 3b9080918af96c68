package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.broker.liveness.LivenessService;
import io.github.raftns.namesrv.broker.proposal.ProposalLimits;
import io.github.raftns.namesrv.broker.proposal.ProposalManager;
import io.github.raftns.namesrv.broker.provisional.WithoutQuorum;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.node.NodeCore;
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
import io.github.raftns.namesrv.server.handler.RequestRouter;
import io.github.raftns.namesrv.server.watch.WatchLimits;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the {@link NodeCore} of n1 as the leader, on manual time and without a network. It samples the lag of its event
 * loop, and its other periodic tasks run only if a test starts them.
 */
public final class TestNode {
    public static final History HISTORY = History.first(new UUID(0, 1));

    public static final ProposalLimits UNLIMITED = new ProposalLimits(Long.MAX_VALUE, Long.MAX_VALUE);

    /** Ordinal of RocketMQ 5.3.3. */
    private static final int VERSION = 479;

    public final InMemoryLog log = new InMemoryLog();
    public final ManualTime time = new ManualTime();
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
    public final RefusalLog refusals = new RefusalLog(time);
    public final AccessControl access = new AccessControl(AccessPolicy.NONE, Nodes.N1.id(), time, refusals);
    public ClusterAdministration admin = (request, sender) -> {
        throw new AssertionError("no cluster command is expected");
    };

    public NodeCondition condition = new NodeCondition(true, false, List.of(), List.of(), NodeCondition.Security.NONE);
    public RuntimeException leaderAgeFault; // thrown once
    public Runnable beforeLeaderAge = () -> {}; // run once

    public final RequestRouter router;

    public TestNode() {
        this(AdmissionLimits.DEFAULT);
    }

    public TestNode(AdmissionLimits admissionLimits) {
        this(admissionLimits, Long.MAX_VALUE);
    }

    public TestNode(AdmissionLimits admissionLimits, long tableBytesMax) {
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        NodeMetrics metrics = new NodeMetrics(registry);
        List<Member> members = List.of(Nodes.N1, Nodes.N2, Nodes.N3);
        core = new NodeCore(
                new NodeCore.Config(
                        new NodeInfo("test", HISTORY, Nodes.N1, 42, "1.0", members, 0, 0),
                        Optional.empty(),
                        WithoutQuorum.KEEP_ROUTES,
                        LivenessLimits.DEFAULT,
                        HandlerLimits.DEFAULT,
                        new ProposalLimits(Long.MAX_VALUE, tableBytesMax),
                        admissionLimits,
                        WatchLimits.DEFAULT,
                        BodyLimits.defaults()),
                new NodeCore.Raft(
                        log.views(),
                        leadership,
                        this::leaderAge,
                        () -> members,
                        log,
                        barrier,
                        forwarder,
                        (member, call, timeout) -> CompletableFuture.completedStage(Optional.empty()),
                        log::snapshot),
                NodeCores.threads(time, time, workers, loop),
                new NodeCore.BrokerConnections(prober, new RememberedPaths(), (address, notice, timeout) -> {
                    throw new AssertionError("no notice is expected");
                }),
                metrics,
                new NodeCore.Interceptor() {
                    @Override
                    public BrokerActivity activity(LivenessService real) {
                        return activity.passingOnTo(real);
                    }
                });
        log.publishThrough(core);
        proposals = core.proposals();
        liveness = core.liveness();
        isolation = core.isolation();
        pauseDetector = core.pauses();
        eventLoopLag = core.loopLag();
        time.every(EventLoopLagMonitor.INTERVAL, eventLoopLag::sample); // or the node would seem to lag
        router = core.remotingRouter(
                new Administration(
                        access,
                        configuration,
                        () -> condition,
                        (request, sender) -> admin.handle(request, sender),
                        audit),
                metrics);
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
}
