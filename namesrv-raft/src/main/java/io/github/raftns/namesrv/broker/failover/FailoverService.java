package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.broker.address.AddressVerifier;
import io.github.raftns.namesrv.broker.address.ReplicaRoles;
import io.github.raftns.namesrv.broker.probe.ProvenAddresses;
import io.github.raftns.namesrv.broker.probe.SharedProber;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.LeaderAge;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.ReadNotPossible;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.FailoverRequests;
import io.github.raftns.namesrv.request.health.EventLoopLag;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the heartbeats and requests of brokers in controller mode, on every node. An up-to-date node answers a broker's
 * poll for its group's roles itself if it gets the master's heartbeats, and forwards all other requests to the leader.
 * So a change of the Raft leader costs brokers nothing. Any thread; never blocks.
 */
public final class FailoverService implements FailoverRequests, FailoverPeers.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(FailoverService.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
    private static final Duration PROOF_INTERVAL = Duration.ofSeconds(2);

    /** A broker closes its connection when a reply takes 3 s. */
    static final Duration REPLY_TIMEOUT = Duration.ofMillis(2_500);

    private static final int REQUESTS_MAX = 512;

    /** A node that has not caught up with a leader for this long may have missed an election. */
    private static final long STALE_AFTER_MILLIS = 2_000;

    /** Sends one request to a broker's listening address. */
    public interface Brokers {
        CompletionStage<IncomingResponse> send(BrokerAddress address, OutgoingRequest request, Duration timeout);
    }

    public record Ports(
            NodeId self,
            RouteViewHolder views,
            LeadershipWatch leadership,
            LeaderAge leaderAge,
            FailoverPeers peers,
            AddressVerifier addresses,
            Proposer proposer,
            ReadBarrier barrier,
            SharedProber prober,
            ProvenAddresses proven,
            Brokers brokers,
            EventLoopLag lag,
            Timers thread,
            MonotonicClock clock,
            WallClock wallClock,
            NodeMetrics metrics) {
        void execute(Runnable task) {
            thread.after(Duration.ZERO, task);
        }
    }

    private final Ports ports;
    private final ControllerHeartbeats heartbeats;
    private final AddressProbes probes;
    private final GroupObserver observer;
    private final FailoverLeader leader;
    private final MasterWatch watch;
    private final Semaphore free = new Semaphore(REQUESTS_MAX);
    private final AtomicBoolean checkScheduled = new AtomicBoolean();
    private final AtomicBoolean timersStarted = new AtomicBoolean();

    public FailoverService(Ports ports, long tableBytesMax) {
        this.ports = ports;
        heartbeats = new ControllerHeartbeats(ports.self(), ports.clock(), this::isOfKnownBroker);
        probes = new AddressProbes(ports);
        observer = new GroupObserver(ports, heartbeats);
        leader = new FailoverLeader(ports, observer, tableBytesMax);
        watch = new MasterWatch(ports, observer, leader, probes);
    }

    /** Call it when the node has opened its ports. The checks begin with the first group or heartbeat. */
    public void start() {
        observer.portsOpened();
        viewChanged();
    }

    /** A leader without the controller port elects too, so the stored groups say whether failover is in use. */
    public void viewChanged() {
        if (!timersStarted.get()
                && ports.views().view().failoverGroups().findAny().isPresent()) {
            startTimers();
        }
    }

    /** Starts the periodic checks once. They stop when the failover thread does. */
    private void startTimers() {
        if (observer.arePortsOpen() && timersStarted.compareAndSet(false, true)) {
            ports.thread().every(CHECK_INTERVAL, watch::check);
            ports.thread().every(PROOF_INTERVAL, this::proveAddresses);
            ports.thread().every(Duration.ofMinutes(1), heartbeats::forgetOld);
        }
    }

    public ReplicaRoles roles() {
        return new ObservedRoles(observer);
    }

    /** Returns whether brokers should send their requests to this node. */
    public boolean isAvailable() {
        long ageMillis = ports.leaderAge().millis();
        return ports.leadership().current().hasLeader() && ageMillis >= 0 && ageMillis <= STALE_AFTER_MILLIS;
    }

    /** Describes all groups by what this node has heard of their replicas. */
    public List<FailoverStatus> groups() {
        return ports.views()
                .view()
                .failoverGroups()
                .map(row -> observer.facts(row.name()).status(row))
                .toList();
    }

    /** Records a heartbeat, unless its cluster or address is wrong: it would replace that of the real replica. */
    public void heartbeat(FailoverHeartbeat heartbeat, long connection) {
        startTimers();
        FailoverGroup row = ports.views().view().failoverGroup(new BrokerName(heartbeat.getBroker()));
        ports.addresses()
                .contacts()
                .heartbeatAtController(
                        new BrokerSender(row.name(), new BrokerAddress(heartbeat.getAddress())), heartbeat.getId());
        FailoverGroup.Replica stored = row.replicas().get(heartbeat.getId());
        boolean foreign = (row.exists() && !row.cluster().value().equals(heartbeat.getCluster()))
                || (stored != null && !row.isHeld() && !stored.address().value().equals(heartbeat.getAddress()));
        if (RequestRules.isValidId(heartbeat.getId()) && !foreign) {
            heartbeats.add(heartbeat, connection, row, hasUnregistered(row.name(), heartbeat), isMasterRouted(row));
        }
    }

    /** A master that is merely fenced is still in the routes. */
    private boolean isMasterRouted(FailoverGroup row) {
        GroupView group = ports.views().view().group(row.name());
        return group != null
                && Stream.of(group.routedMaster(), group.silentMaster())
                        .anyMatch(
                                master -> master != null && row.masterAddress().equals(Optional.of(master.address())));
    }

    /** Absence from the routes is not enough here, since a master that was evicted is not shutting down. */
    private boolean hasUnregistered(BrokerName name, FailoverHeartbeat heartbeat) {
        GroupView group = ports.views().view().group(name);
        return group != null
                && group.row().masterUnregistered()
                && group.replicaByAddress(new BrokerAddress(heartbeat.getAddress())) == null;
    }

    /** Returns whether the sender is a stored replica, or a registered broker that last gave this replica id. */
    private boolean isOfKnownBroker(FailoverHeartbeat heartbeat) {
        RouteView view = ports.views().view();
        BrokerName name = new BrokerName(heartbeat.getBroker());
        BrokerAddress address = new BrokerAddress(heartbeat.getAddress());
        return view.failoverGroup(name).replicas().containsKey(heartbeat.getId())
                || (view.hasBrokerAt(name, address)
                        && ports.addresses()
                                .contacts()
                                .at(address)
                                .filter(sender -> sender.replicaId() == heartbeat.getId())
                                .isPresent());
    }

    /** A broker has closed a connection on which it sent heartbeats. */
    public void disconnected(long connection) {
        boolean wasLate = ports.lag().wasBehindSince(ports.clock().nanoTime() - REPLY_TIMEOUT.toNanos());
        heartbeats.disconnected(connection, wasLate).forEach(ports.addresses().contacts()::disconnectedFromController);
        if (checkScheduled.compareAndSet(false, true)) {
            ports.execute(() -> {
                checkScheduled.set(false);
                watch.check();
            });
        }
    }

    @Override
    public CompletionStage<FailoverReply> handle(FailoverRequest request, String requester) {
        return bounded(() -> {
            if (request.getKind() == FailoverRequest.Kind.READ && isAvailable()) {
                GroupFacts facts = observer.facts(new BrokerName(request.getBroker()));
                if (facts.isRunning(facts.master())) {
                    return CompletableFuture.completedStage(
                            RequestRules.decide(facts, request).reply());
                }
            }
            Optional<Member> other = ports.leadership()
                    .current()
                    .leader()
                    .filter(member -> !member.id().equals(ports.self()));
            return other.isPresent() ? forward(other.get(), request, requester) : asLeader(request, requester);
        });
    }

    @Override
    public CompletionStage<FailoverAnswer> answer(FailoverCall call) {
        return call.hasRequest()
                ? bounded(() -> asLeader(call.getRequest(), call.getRequester()))
                        .thenApply(reply ->
                                FailoverAnswer.newBuilder().setReply(reply).build())
                : CompletableFuture.completedStage(observer.report(call));
    }

    private CompletionStage<FailoverReply> asLeader(FailoverRequest request, String requester) {
        return ports.leadership().current().isLeader()
                ? leader.handle(request, requester)
                : CompletableFuture.completedStage(
                        unavailable("the cluster has no leader now; 'ns status' shows which nodes are missing"));
    }

    /** Never repeats a request: a second election would give a running master a new epoch. */
    private CompletionStage<FailoverReply> forward(Member to, FailoverRequest request, String requester) {
        return ports.peers()
                .callFailover(
                        to,
                        FailoverCall.newBuilder()
                                .setRequest(request)
                                .setRequester(requester)
                                .build(),
                        REPLY_TIMEOUT)
                .thenApply(answer -> answer.filter(FailoverAnswer::hasReply)
                        .map(FailoverAnswer::getReply)
                        .orElseGet(FailoverService::timedOut));
    }

    /** Runs the work on the failover thread, within the limits of time and number. */
    private CompletionStage<FailoverReply> bounded(Supplier<CompletionStage<FailoverReply>> work) {
        if (!free.tryAcquire()) {
            return CompletableFuture.completedStage(RequestResult.refused(
                            ResponseCode.SYSTEM_BUSY, "too many failover requests are in flight; try again")
                    .reply());
        }
        CompletableFuture<FailoverReply> reply = new CompletableFuture<>();
        Timers.Timer timeout = ports.thread().after(REPLY_TIMEOUT, () -> reply.complete(timedOut()));
        CompletableFuture.completedStage(work)
                .thenComposeAsync(Supplier::get, ports::execute)
                .whenComplete((given, fault) -> {
                    free.release();
                    timeout.cancel();
                    reply.complete(fault == null ? given : replyTo(Futures.cause(fault)));
                });
        return reply;
    }

    private static FailoverReply replyTo(Throwable fault) {
        if (fault instanceof ReadNotPossible) {
            return unavailable("no quorum confirms the leader now; try again");
        }
        if (fault instanceof IllegalArgumentException) {
            return RequestResult.refused(ControllerCode.INVALID_REQUEST, fault.getMessage())
                    .reply();
        }
        LOG.error("a failover request failed", fault);
        return RequestResult.refused(ResponseCode.SYSTEM_ERROR, "the request failed: " + fault)
                .reply();
    }

    private static FailoverReply timedOut() {
        return unavailable("the leader gave no answer in time; a change may still take effect");
    }

    static FailoverReply unavailable(String why) {
        return RequestResult.refused(ControllerCode.NOT_LEADER, why).reply();
    }

    /** Runs on every node, since any may lead next. It repeats because a broker sends heartbeats before it listens. */
    private void proveAddresses() {
        Set<BrokerAddress> stored = new HashSet<>();
        ports.views().view().failoverGroups().forEach(row -> {
            GroupFacts facts = observer.facts(row.name());
            row.replicas().forEach((id, replica) -> {
                stored.add(replica.address());
                if (facts.isAlive(id)) {
                    probes.prove(replica.address());
                }
            });
        });
        probes.keepOnly(stored);
    }
}
