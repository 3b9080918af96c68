package io.github.raftns.namesrv.simulation.failover;

import io.github.raftns.namesrv.broker.address.AddressVerifier;
import io.github.raftns.namesrv.broker.address.BrokerContacts;
import io.github.raftns.namesrv.broker.failover.FailoverService;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.namesrv.broker.probe.ProvenAddresses;
import io.github.raftns.namesrv.broker.probe.SharedProber;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.ClusterSetting;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.EventKind;
import io.github.raftns.namesrv.state.command.FailoverGroup;
import io.github.raftns.namesrv.state.command.Origin;
import io.github.raftns.namesrv.state.command.Outcome;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.Memberships;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RememberedPaths;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.namesrv.testing.ScriptedEventLoopLag;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.testing.ManualTime;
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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the real failover service and address verifier of three nodes on one state machine, with modelled brokers. For
 * one thread.
 */
final class FailoverWorld {
    static final BrokerName NAME = new BrokerName("a");
    static final List<Member> MEMBERS = List.of(Nodes.N1, Nodes.N2, Nodes.N3);
    static final int NO_LEADER = -1;

    /** Stands for the liveness service, which after a restart of all nodes takes this long to hide a dead broker. */
    private static final long ROW_STAYS_MILLIS = 40_000;

    record Node(
            FailoverService failover,
            AddressVerifier addresses,
            SharedProber prober,
            ProvenAddresses proven,
            LeadershipWatch leadership) {}

    final ManualTime time = new ManualTime();
    final List<ModelGroup> groups = new ArrayList<>();
    final List<String> violations = new ArrayList<>();
    final List<String> notified = new ArrayList<>();
    final Random random;
    InMemoryLog log;

    /** How long ago the followers were last known to be up to date. */
    long followerAgeMillis;

    boolean keptConnectionsAreSilent;

    /** A firewall drops the nodes' probes and notices. */
    boolean dialsAreDropped;

    /** How long the commit of a change of a failover group takes. */
    long commitMillis;

    /** Lets a test plant a fault in what brokers are told. */
    BiFunction<FailoverRequest, FailoverReply, FailoverReply> replies = (request, reply) -> reply;

    /** Lets a test change what the nodes tell each other. */
    UnaryOperator<FailoverAnswer> answers = answer -> answer;

    private final List<Node> nodes = new ArrayList<>();
    private final Set<Member> hung = new HashSet<>();
    private final Map<BrokerSender, Long> registeredMillis = new HashMap<>();
    private final Map<Member, RememberedPaths> storedProofs = new HashMap<>();
    private int leader;
    private int messages;

    FailoverWorld(Random random) {
        this.random = random;
        found(List.of());
        time.every(Duration.ofSeconds(5), this::removeRowsOfDeadBrokers);
    }

    ModelGroup add(String name, BrokerSettings settings) {
        ModelGroup group = new ModelGroup(this, name, settings);
        groups.add(group);
        return group;
    }

    /** Starts a new history with these rows. */
    void found(List<FailoverGroup> rows) {
        log = new InMemoryLog();
        log.append(new ChangeMembership(
                new Membership(1, FailoverGroup.FEATURE_LEVEL, true, Memberships.VARIED.members())));
        rows.forEach(old -> log.append(new ChangeFailoverGroup(
                new FailoverGroup(
                        old.name(), old.cluster(), 1, old.nextId(), old.replicas(), old.roles(), old.status()),
                EventKind.GROUP_HELD,
                log.term())));
        log.follow((before, changes, after) -> {
            nodes.forEach(node -> node.failover().viewChanged());
            groups.stream()
                    .filter(group -> after.failoverGroup(group.name).roles().masterEpoch()
                            > before.failoverGroup(group.name).roles().masterEpoch())
                    .forEach(group -> group.masterReplaced(before.failoverGroup(group.name)));
        });
        restartNodes();
    }

    /** The nodes keep their state, and forget all that they have heard. */
    void restartNodes() {
        nodes.forEach(former -> former.leadership().publish(Nodes.noLeader(Integer.MAX_VALUE)));
        nodes.clear();
        MEMBERS.forEach(this::startNode);
        registeredMillis.replaceAll((broker, millis) -> time.millis());
        lead(0);
    }

    private void startNode(Member member) {
        LeadershipWatch leadership = new LeadershipWatch();
        AddressVerifier addresses = new AddressVerifier(
                new AddressVerifier.Ports(
                        () -> MEMBERS.stream()
                                .filter(other -> !other.equals(member))
                                .toList(),
                        this::call,
                        new BrokerContacts(time, this::view),
                        () -> node(MEMBERS.indexOf(member)).roles(),
                        time),
                Duration.ofMinutes(2));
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
        SharedProber shared = new SharedProber(prober, new ScriptedEventLoopLag(time), time);
        ProvenAddresses proven =
                new ProvenAddresses(storedProofs.computeIfAbsent(member, first -> new RememberedPaths()));
        FailoverService service = new FailoverService(
                new FailoverService.Ports(
                        member.id(),
                        log.window(),
                        leadership,
                        () -> leadership.current().isLeader() ? 0 : followerAgeMillis,
                        this::call,
                        addresses,
                        new DelayedLog(),
                        new ScriptedBarrier(),
                        shared,
                        proven,
                        this::notice,
                        new ScriptedEventLoopLag(time),
                        time,
                        time,
                        time,
                        NodeMetrics.discarding()),
                Long.MAX_VALUE);
        service.start();
        nodes.add(new Node(service, addresses, shared, proven, leadership));
    }

    private CompletionStage<Optional<FailoverAnswer>> call(Member to, FailoverCall call, Duration timeout) {
        FailoverService callee = node(MEMBERS.indexOf(to));
        return hung.contains(to)
                ? after(timeout, Optional::empty)
                : soon(() -> call)
                        .thenCompose(callee::answer)
                        .thenApply(answers)
                        .thenApply(Optional::of);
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

    private <T> CompletionStage<T> soon(Supplier<T> result) {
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
                nodes.get(each).leadership().publish(Nodes.noLeader(term));
            } else {
                nodes.get(each)
                        .leadership()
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

    List<Node> reachableFrom(ModelBroker broker) {
        return IntStream.range(0, MEMBERS.size())
                .filter(node -> !broker.cutFrom.contains(node) && !hung.contains(MEMBERS.get(node)))
                .mapToObj(nodes::get)
                .toList();
    }

    /** Registers a broker with all nodes that it reaches, and returns the master's address from one of the replies. */
    CompletionStage<Optional<String>> register(ModelBroker broker, Registration registration) {
        List<Node> reached = reachableFrom(broker);
        BrokerSender sender = BrokerSender.of(registration.broker());
        reached.forEach(node -> node.addresses().contacts().requested(sender, broker.connection(), false));
        if (!hasLeader() || reached.isEmpty()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        AddressVerifier addresses = reached.get(random.nextInt(reached.size())).addresses();
        CompletionStage<Boolean> lacksRole = AddressVerifier.claimsMasterId(view(), registration.broker())
                ? addresses.roles().lacksRole(sender)
                : CompletableFuture.completedStage(false);
        return lacksRole.thenCompose(refused ->
                refused ? CompletableFuture.completedStage(Optional.empty()) : store(registration, addresses));
    }

    private CompletionStage<Optional<String>> store(Registration registration, AddressVerifier addresses) {
        registeredMillis.put(BrokerSender.of(registration.broker()), time.millis());
        log.append(new RegisterBroker(registration, null, true, 0));
        return addresses
                .masterOf(view(), registration.broker())
                .thenApply(master -> master.map(found -> found.address().value()));
    }

    void unregister(ModelBroker broker) {
        Optional.ofNullable(view().replicaByAddress(broker.group.name, new BrokerAddress(broker.address)))
                .filter(replica -> hasLeader())
                .ifPresent(replica -> log.append(new UnregisterBroker(replica.identity(), replica.epoch())));
    }

    CompletionStage<Optional<String>> masterInMemberGroup(ModelBroker broker) {
        return memberGroup(broker)
                .thenApply(members ->
                        Optional.ofNullable(members.get(BrokerId.MASTER)).map(BrokerAddress::value));
    }

    /** Never completes if the broker reaches no node. */
    CompletionStage<SortedMap<BrokerId, BrokerAddress>> memberGroup(ModelBroker broker) {
        List<Node> reached = reachableFrom(broker);
        BrokerName name = broker.group.name;
        return reached.isEmpty()
                ? new CompletableFuture<>()
                : reached.get(0).addresses().memberGroup(view(), name, view().memberGroup(name), broker.connection());
    }

    private void removeRowsOfDeadBrokers() {
        view().groups().stream()
                .flatMap(group -> group.replicas().values().stream())
                .filter(replica -> hasLeader()
                        && time.millis()
                                        - registeredMillis.getOrDefault(
                                                BrokerSender.of(replica.identity()), time.millis())
                                > ROW_STAYS_MILLIS)
                .forEach(replica -> log.append(new UnregisterBroker(replica.identity(), replica.epoch())));
    }

    boolean hasLeader() {
        return leader != NO_LEADER;
    }

    FailoverService node(int node) {
        return nodes.get(node).failover();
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

    RouteView view() {
        return log.window().view();
    }

    int nextMessage() {
        return messages++;
    }

    Stream<ModelBroker> allBrokers() {
        return groups.stream().flatMap(group -> group.brokers.stream());
    }

    void allowUnclean() {
        log.append(new ChangeSettings(new TreeMap<>(Map.of(ClusterSetting.ELECT_UNCLEAN_MASTER, true)), false));
    }

    Optional<ModelBroker> listeningAt(String address) {
        return allBrokers()
                .filter(broker -> broker.listens() && broker.address.equals(address))
                .findFirst();
    }

    private final class DelayedLog implements Proposer {
        private final InMemoryLog history = log;

        @Override
        public CompletionStage<Outcome> propose(Command command, Origin origin) {
            return propose(command, origin, history.term());
        }

        @Override
        public CompletionStage<Outcome> propose(Command command, Origin origin, Term term) {
            return commitMillis == 0
                    ? history.propose(command, origin, term)
                    : after(Duration.ofMillis(commitMillis), () -> command)
                            .thenCompose(late -> history.propose(late, origin, term));
        }
    }
}
