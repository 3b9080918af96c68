package io.github.raftns.namesrv.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.admission.Gate;
import io.github.raftns.namesrv.admission.GateLimits;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.liveness.LivenessDesk;
import io.github.raftns.namesrv.liveness.LivenessLimits;
import io.github.raftns.namesrv.observe.NodeMeters;
import io.github.raftns.namesrv.read.StateAudit;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.ManualTime;
import io.github.raftns.namesrv.testing.ManualWorkers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RegistrationRequests;
import io.github.raftns.namesrv.testing.RememberedPaths;
import io.github.raftns.namesrv.testing.ScriptedBacklog;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.namesrv.testing.ScriptedForwarder;
import io.github.raftns.namesrv.testing.ScriptedProber;
import io.github.raftns.namesrv.watch.WatchDesk;
import io.github.raftns.namesrv.watch.WatchLimits;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.Marks;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Node n1 with everything behind its door but the network: the real machine, view, desk and liveness on manual time. It leads. */
final class TestNode {
    /** Ordinal of RocketMQ 5.3.3. */
    private static final int VERSION = 479;

    final InMemoryLog log = new InMemoryLog();
    final ManualTime time = new ManualTime();
    final ManualWorkers workers = new ManualWorkers();
    final LeadershipWatch leadership = new LeadershipWatch();
    final ScriptedForwarder forwarder = new ScriptedForwarder();
    final ScriptedBarrier barrier = new ScriptedBarrier();
    final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    final TestPeer peer = new TestPeer();
    final RegistrationDesk desk;
    final LivenessDesk liveness;
    final RecordedSigns signs;
    final Isolation isolation;
    final Standstill standstill;
    final ManualWorkers loop = new ManualWorkers();
    final LoopDelays loopDelays = new LoopDelays(List.of(loop), time);
    final Audit audit = new Audit();
    final ScriptedConfiguration configuration = new ScriptedConfiguration();
    long leaderAgeMillis;
    Condition condition = new Condition(true, List.of());
    RuntimeException leaderAgeFault; // thrown once
    Runnable beforeLeaderAge = () -> {}; // run once
    final Door door;
    final RequestRouter router;

    TestNode() {
        this(GateLimits.DEFAULT);
    }

    TestNode(GateLimits gateLimits) {
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        NodeMeters meters = new NodeMeters(registry);
        liveness = new LivenessDesk(
                new LivenessDesk.Ports(
                        Nodes.N1.id(),
                        () -> List.of(Nodes.N1, Nodes.N2, Nodes.N3),
                        new ViewRoll(log.window()),
                        leadership,
                        forwarder,
                        log,
                        barrier,
                        new ScriptedProber(),
                        new ScriptedBacklog(time),
                        new RememberedPaths(),
                        time,
                        time,
                        time,
                        meters),
                LivenessLimits.DEFAULT);
        signs = new RecordedSigns(liveness);
        isolation = new Isolation(this::leaderAge, DoorLimits.DEFAULT.maxStaleness(), meters);
        standstill = new Standstill(time);
        WatchDesk watches = new WatchDesk(
                log.window().view(),
                new WatchDesk.Ports(time, time, isolation::isIsolated, () -> {}, meters),
                WatchLimits.DEFAULT);
        log.follow(watches::applied);
        desk = new RegistrationDesk(
                new RegistrationDesk.Ports(
                        log.window(), leadership, log, barrier, liveness, time, time, workers, meters),
                DeskLimits.DEFAULT);
        ChangeSubmitter submitter = new ChangeSubmitter(
                new ChangeSubmitter.Ports(
                        Nodes.N1.id(), leadership, desk, forwarder, barrier, time, time, workers, meters),
                SubmitLimits.DEFAULT);
        door = new Door(
                new NodeFacts("test", Nodes.N1, 42, "1.0", List.of(Nodes.N1, Nodes.N2, Nodes.N3)),
                configuration,
                log.window(),
                leadership,
                this::leaderAge,
                () -> condition,
                submitter,
                barrier,
                signs,
                isolation,
                standstill,
                loopDelays,
                audit,
                watches,
                new RegistrationBodyDecoder(BodyLimits.defaults()),
                new Gate(gateLimits, meters),
                time,
                time,
                workers,
                meters);
        router = new RequestRouter(door, DoorLimits.DEFAULT);
    }

    RecordedCall ask(Request request) {
        return ask(request, peer, null);
    }

    RecordedCall ask(Request request, TestPeer from) {
        return ask(request, from, null);
    }

    RecordedCall askMarked(Request request) {
        return ask(request, peer, Marks.PLAIN);
    }

    RecordedCall ask(Request request, Marks marks) {
        return ask(request, peer, marks);
    }

    RecordedCall ask(Request request, TestPeer from, Marks marks) {
        return ask(request, from, marks, VERSION);
    }

    /** @param version of RocketMQ, as the sender says */
    RecordedCall ask(Request request, TestPeer from, Marks marks, int version) {
        RecordedCall call =
                new RecordedCall(new RequestHeader(0, version, 1, false, HeaderForm.JSON, marks), request, from);
        router.handle(call);
        time.advance(Duration.ZERO); // liveness has a thread of its own
        return call;
    }

    RecordedCall askBeginning(Request request, int missingBytes, TestPeer from) {
        RecordedCall call =
                new RecordedCall(new RequestHeader(0, VERSION, 1, false, HeaderForm.JSON, null), request, from);
        boolean taken = router.handleBeginning(call, missingBytes);
        time.advance(Duration.ZERO);
        assertThat(call.isAnswered()).as("answered if taken, and only then").isEqualTo(taken);
        return call;
    }

    RecordedCall register(Brokers broker) {
        return ask(request(broker, 0));
    }

    double count(String meter, String tag, String value) {
        return registry.counter(meter, tag, value).count();
    }

    static RegisterBrokerRequest request(Brokers broker, long mappingTimestamp) {
        return request(broker, body(broker, mappingTimestamp), 0);
    }

    static RegisterBrokerRequest request(Brokers broker, String body, int crc32) {
        return RegistrationRequests.request(broker, body, crc32);
    }

    static String body(Brokers broker, long mappingTimestamp) {
        return RegistrationRequests.body(broker, mappingTimestamp);
    }

    /** Knows index 5 alone. */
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
