package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.testing.TestNode.MEMBERS;

import io.github.raftns.namesrv.broker.failover.FailoverService;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.namesrv.node.NodeCore;
import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.Memberships;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RememberedPaths;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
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
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Connects three {@link TestNode}s to each other and to modelled brokers. The test says which node leads. */
final class FailoverWorld extends ModelWorld {
    static final BrokerName NAME = new BrokerName("a");
    static final int NO_LEADER = -1;

    final ManualTime time = new ManualTime();
    final List<String> notified = new ArrayList<>();

    InMemoryLog log;

    boolean keptConnectionsAreSilent;

    /** A firewall drops the nodes' probes and notices. */
    boolean dialsAreDropped;

    /** How long a commit takes. */
    long commitMillis;

    /** The next change of a failover group does not reach the log. */
    boolean losesNextChange;

    /** Lets a test plant a fault in what brokers are told. */
    BiFunction<FailoverRequest, FailoverReply, FailoverReply> replies = (request, reply) -> reply;

    private final List<TestNode> nodes = new ArrayList<>();
    private final Set<Member> hung = new HashSet<>();

    private final Map<Member, RememberedPaths> storedProofs = new HashMap<>();
    private final int featureLevel;
    private int leader;

    FailoverWorld(Random random) {
        this(random, Membership.NEWEST_FEATURE_LEVEL);
    }

    FailoverWorld(Random random, int featureLevel) {
        super(random);
        time.every(Duration.ofSeconds(1), () -> groups.forEach(ModelGroup::observeRoutes));
        this.featureLevel = featureLevel;
        found(List.of());
    }

    @Override
    protected Timers timers() {
        return time;
    }

    @Override
    public long millis() {
        return time.millis();
    }

    @Override
    protected NodeClient clientOf(ModelBroker broker) {
        return new DirectClient(this, broker);
    }

    /** Starts a new history with these rows. */
    void found(List<FailoverGroup> rows) {
        forgetProvenAddresses();
        log = new InMemoryLog();
        log.append(new ChangeMembership(new Membership(1, featureLevel, true, Memberships.VARIED.members())));
        rows.forEach(old -> log.append(new ChangeFailoverGroup(
                new FailoverGroup(
                        old.name(), old.cluster(), 1, old.nextId(), old.replicas(), old.roles(), old.status()),
                EventKind.GROUP_HELD,
                log.term())));
        InMemoryLog history = log;
        log.follow((before, changes, after) -> {
            if (log != history) {
                return; // a slow commit has outlasted its cluster
            }
            nodes.forEach(node -> node.core.applied(after.at(), changes));
            groups.stream()
                    .filter(group -> after.failoverGroup(group.name).roles().masterEpoch()
                            > before.failoverGroup(group.name).roles().masterEpoch())
                    .forEach(group -> group.masterReplaced(before.failoverGroup(group.name)));
        });
        restartNodes();
    }

    /** The nodes keep their state, and forget all that they have heard. */
    void restartNodes() {
        nodes.forEach(TestNode::end);
        nodes.clear();
        MEMBERS.forEach(this::startNode);

        lead(0);
    }

    private void startNode(Member member) {
        Prober prober = new Prober() {
            @Override
            public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
                return keptConnectionsAreSilent ? soon(() -> ProbeResult.SILENT) : askOnNewConnection(address, timeout);
            }

            @Override
            public CompletionStage<ProbeResult> askOnNewConnection(BrokerAddress address, Duration timeout) {
                return dialsAreDropped
                        ? after(timeout, () -> ProbeResult.UNREACHABLE)
                        : soon(() -> listeningAt(address.value())
                                .map(ModelBroker::probed)
                                .orElse(ProbeResult.REFUSED));
            }

            @Override
            public void keepOnly(Set<BrokerAddress> addresses) {}
        };
        RememberedPaths proofs = storedProofs.computeIfAbsent(member, first -> new RememberedPaths());
        Peers peers = new Peers();
        NodeCore.BrokerConnections brokers = new NodeCore.BrokerConnections(prober, proofs, this::notice);
        nodes.add(TestNode.startMember(member, time, log, new TestNode.Links(new DelayedLog(), peers, peers, brokers)));
    }

    /** Lets time pass in which the nodes measure that their event loops are behind. */
    void passWithLag(long millis) {
        nodes.forEach(node -> node.loop.pause());
        pass(millis);
        nodes.forEach(node -> node.loop.resume());
    }

    /** Sets how long ago the present followers were last known to be up to date. */
    void ageFollowers(long millis) {
        nodes.stream()
                .filter(node -> !node.leadership.current().isLeader())
                .forEach(node -> node.leaderAgeMillis = millis);
    }

    /** At their next start, the nodes do not know that any address has answered them. */
    void forgetProvenAddresses() {
        storedProofs.clear();
    }

    Optional<TestNode> unlessHung(Member member) {
        return hung.contains(member) ? Optional.empty() : Optional.of(nodes.get(MEMBERS.indexOf(member)));
    }

    private CompletionStage<IncomingResponse> notice(BrokerAddress address, OutgoingRequest notice, Duration timeout) {
        return soon(() -> {
            notified.add(address.value());
            listeningAt(address.value())
                    .filter(broker -> !dialsAreDropped)
                    .ifPresent(broker -> broker.notified(notice.extFields()));
            return new IncomingResponse(0, null, new TreeMap<>(), EncodedBody.EMPTY);
        });
    }

    <T> CompletionStage<T> soon(Supplier<T> result) {
        return after(Duration.ofMillis(1 + random.nextInt(20)), result);
    }

    <T> CompletionStage<T> after(Duration delay, Supplier<T> result) {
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
                nodes.get(each).leadership.publish(Nodes.noLeader(term));
            } else {
                nodes.get(each)
                        .leadership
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

    List<TestNode> reachableFrom(ModelBroker broker) {
        return IntStream.range(0, MEMBERS.size())
                .filter(node -> !broker.cutFrom.contains(node) && !hung.contains(MEMBERS.get(node)))
                .mapToObj(nodes::get)
                .toList();
    }

    boolean hasLeader() {
        return leader != NO_LEADER;
    }

    FailoverService node(int node) {
        return nodes.get(node).core.failover();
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

    @Override
    public RouteView view() {
        return log.views().view();
    }

    void allowUnclean() {
        log.append(new ChangeSettings(new TreeMap<>(Map.of(ClusterSetting.ELECT_UNCLEAN_MASTER, true)), false));
    }

    private final class DelayedLog implements Proposer {
        private final InMemoryLog history = log;

        @Override
        public CompletionStage<Outcome> propose(Command command, Origin origin) {
            return propose(command, origin, history.term());
        }

        @Override
        public CompletionStage<Outcome> propose(Command command, Origin origin, Term term) {
            if (losesNextChange && command instanceof ChangeFailoverGroup) {
                losesNextChange = false;
                return CompletableFuture.completedStage(new Outcome.Unknown("lost"));
            }
            return commitMillis == 0
                    ? history.propose(command, origin, term)
                    : after(Duration.ofMillis(commitMillis), () -> command)
                            .thenCompose(late -> history.propose(late, origin, term));
        }
    }

    /** Calls the other nodes, each of which replies soon unless it hangs. */
    private final class Peers implements Forwarder, FailoverPeers {
        @Override
        public CompletionStage<Outcome> forward(Member leader, LeaderRequest request, Duration timeout) {
            return call(
                    leader,
                    timeout,
                    new Outcome.Unknown("no reply"),
                    node -> node.proposals().handle(request));
        }

        @Override
        public CompletionStage<HeartbeatReportResult> report(Member leader, HeartbeatReport report, Duration timeout) {
            return call(
                    leader,
                    timeout,
                    LivenessMessages.NOT_ACCEPTED,
                    node -> CompletableFuture.completedStage(node.proposals().handleReport(report)));
        }

        @Override
        public CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query, Duration timeout) {
            return call(
                    member,
                    timeout,
                    Optional.empty(),
                    node -> node.liveness().handleQuery(query).thenApply(Optional::of));
        }

        @Override
        public CompletionStage<Optional<FailoverAnswer>> callFailover(
                Member member, FailoverCall call, Duration timeout) {
            return call(
                    member,
                    timeout,
                    Optional.empty(),
                    node -> node.failover().answer(call).thenApply(Optional::of));
        }

        private <T> CompletionStage<T> call(
                Member to, Duration timeout, T otherwise, Function<NodeCore, CompletionStage<T>> request) {
            return unlessHung(to)
                    .map(callee -> soon(() -> callee.core).thenCompose(request))
                    .orElseGet(() -> after(timeout, () -> otherwise));
        }
    }
}
