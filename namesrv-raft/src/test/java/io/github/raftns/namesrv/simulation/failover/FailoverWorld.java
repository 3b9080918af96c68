package io.github.raftns.namesrv.simulation.failover;

import io.github.raftns.namesrv.broker.failover.FailoverService;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.ClusterSetting;
import io.github.raftns.namesrv.state.command.EventKind;
import io.github.raftns.namesrv.state.command.FailoverGroup;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.ManualTime;
import io.github.raftns.namesrv.testing.Memberships;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.namesrv.testing.ScriptedEventLoopLag;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Runs the real failover service of three nodes on one state machine, with the modelled brokers of one name. The
 * brokers check the invariants whenever they take a role. For one thread.
 */
final class FailoverWorld {
    static final BrokerName NAME = new BrokerName("a");
    static final List<Member> MEMBERS = List.of(Nodes.N1, Nodes.N2, Nodes.N3);
    static final int NO_LEADER = -1;

    final ManualTime time = new ManualTime();
    final List<ModelBroker> brokers = new ArrayList<>();
    final BitSet acknowledged = new BitSet();
    final Set<Integer> masterEpochs = new HashSet<>();
    final List<String> violations = new ArrayList<>();
    final List<String> notified = new ArrayList<>();
    final Random random;
    InMemoryLog log;
    long lastMaster;

    /** Lets a test plant a fault in what brokers are told. */
    BiFunction<FailoverRequest, FailoverReply, FailoverReply> replies = (request, reply) -> reply;

    private final List<FailoverService> nodes = new ArrayList<>();
    private final List<LeadershipWatch> leaderships = new ArrayList<>();
    private final Set<Member> hung = new HashSet<>();
    private int leader;

    FailoverWorld(long seed, int size) {
        random = new Random(seed);
        found(Optional.empty());
        for (int number = 1; number <= size; number++) {
            brokers.add(new ModelBroker(this, "host-" + number + ":10911"));
        }
    }

    /** Starts a new history, which has this row or none. */
    void found(Optional<FailoverGroup> row) {
        leaderships.forEach(former -> former.publish(Nodes.noLeader(log.term().number())));
        leaderships.clear();
        nodes.clear();
        log = new InMemoryLog();
        log.append(new ChangeMembership(
                new Membership(1, FailoverGroup.FEATURE_LEVEL, true, Memberships.VARIED.members())));
        row.ifPresent(old -> log.append(new ChangeFailoverGroup(
                new FailoverGroup(NAME, old.cluster(), 1, old.nextId(), old.replicas(), old.roles(), old.status()),
                EventKind.GROUP_HELD,
                log.term())));
        MEMBERS.forEach(this::startNode);
        lead(0);
    }

    private void startNode(Member member) {
        LeadershipWatch leadership = new LeadershipWatch();
        Prober prober = new Prober() {
            @Override
            public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
                return soon(() -> at(address).probed());
            }

            @Override
            public void keepOnly(Set<BrokerAddress> addresses) {}
        };
        FailoverService service = new FailoverService(
                new FailoverService.Ports(
                        member.id(),
                        () -> MEMBERS,
                        log.window(),
                        leadership,
                        this::call,
                        log,
                        new ScriptedBarrier(),
                        prober,
                        this::notice,
                        new ScriptedEventLoopLag(time),
                        time,
                        time,
                        time,
                        NodeMetrics.discarding()),
                Long.MAX_VALUE);
        service.start();
        leaderships.add(leadership);
        nodes.add(service);
    }

    private CompletionStage<Optional<FailoverAnswer>> call(Member to, FailoverCall call, Duration timeout) {
        FailoverService callee = node(MEMBERS.indexOf(to));
        return hung.contains(to)
                ? after(timeout, Optional::empty)
                : soon(() -> call).thenCompose(callee::answer).thenApply(Optional::of);
    }

    private CompletionStage<IncomingResponse> notice(BrokerAddress address, OutgoingRequest notice, Duration timeout) {
        return soon(() -> {
            notified.add(address.value());
            at(address).notified(notice.extFields());
            return new IncomingResponse(0, null, new TreeMap<>(), EncodedBody.EMPTY);
        });
    }

    <T> CompletionStage<T> soon(Supplier<T> result) {
        return after(Duration.ofMillis(1 + random.nextInt(20)), result);
    }

    private <T> CompletionStage<T> after(Duration delay, Supplier<T> result) {
        CompletableFuture<T> done = new CompletableFuture<>();
        time.after(delay, () -> done.complete(result.get()));
        return done;
    }

    /** Begins a term in which this node leads, or none. No node hangs then. */
    void lead(int node) {
        leader = node;
        hung.clear();
        log.nextTerm();
        long term = log.term().number();
        for (int each = 0; each < MEMBERS.size(); each++) {
            if (node == NO_LEADER) {
                leaderships.get(each).publish(Nodes.noLeader(term));
            } else {
                leaderships
                        .get(each)
                        .publish(
                                each == node
                                        ? Nodes.leads(MEMBERS.get(node), term)
                                        : Nodes.follows(MEMBERS.get(node), term));
            }
        }
    }

    /** The leader hangs, and the next node takes over. */
    void hangLeader() {
        int former = Math.max(0, leader);
        lead((former + 1) % MEMBERS.size());
        hung.add(MEMBERS.get(former));
    }

    boolean isHung(int node) {
        return hung.contains(MEMBERS.get(node));
    }

    boolean hasLeader() {
        return leader != NO_LEADER;
    }

    FailoverService node(int node) {
        return nodes.get(node);
    }

    /** Sends a request through a follower, and waits for the reply. */
    FailoverReply ask(FailoverRequest.Builder request) {
        CompletableFuture<FailoverReply> reply = node((leader + 1) % MEMBERS.size())
                .handle(request.build(), "operator")
                .toCompletableFuture();
        while (!reply.isDone()) {
            pass(10);
        }
        return reply.join();
    }

    static FailoverRequest.Builder request(Kind kind, long id) {
        return FailoverRequest.newBuilder()
                .setKind(kind)
                .setBroker(NAME.value())
                .setCluster("c1")
                .setId(id);
    }

    void pass(long millis) {
        time.advance(Duration.ofMillis(millis));
    }

    FailoverGroup row() {
        return log.window().view().failoverGroup(NAME);
    }

    ModelBroker master() {
        return at(row().masterAddress().orElseThrow());
    }

    List<ModelBroker> slaves() {
        return brokers.stream().filter(broker -> broker != master()).toList();
    }

    void allowUnclean() {
        log.append(new ChangeSettings(new TreeMap<>(Map.of(ClusterSetting.ELECT_UNCLEAN_MASTER, true)), false));
    }

    private ModelBroker at(BrokerAddress address) {
        return brokers.stream()
                .filter(broker -> broker.address.equals(address.value()))
                .findFirst()
                .orElseThrow();
    }
}
