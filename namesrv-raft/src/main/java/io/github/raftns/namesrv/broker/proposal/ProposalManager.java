package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.broker.liveness.LeaderLiveness;
import io.github.raftns.namesrv.broker.liveness.RestartCheck;
import io.github.raftns.namesrv.metrics.EventCounter;
import io.github.raftns.namesrv.metrics.LatencyHistogram;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.OverloadSource;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.inspect.ConflictingBrokers;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.HeapBytes;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.WallClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles writes on the Raft leader. A {@link RegistrationEvaluator} turns a registration into at most one log entry,
 * and other commands go to {@link AdminCommandProcessor}. {@code WriteSubmitter} calls it for this node, and the Raft
 * port for other nodes.
 *
 * <p>Any thread may call. All work is done on the <em>proposal thread</em>, which never blocks: a request that waits
 * for the log or for liveness continues as a later task. Registrations and unregistrations run one at a time for each
 * broker name ({@link BrokerNameQueues}).
 */
public final class ProposalManager implements LeaderApi {
    private static final Logger LOG = LoggerFactory.getLogger(ProposalManager.class);

    /** How long to wait for a quorum's confirmation, or for an entry that another node has applied already. */
    static final Duration BARRIER_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The dependencies of the manager.
     *
     * @param liveness takes the followers' heartbeat reports, and confirms that a broker is still registered
     * @param thread runs one task at a time, in order. Admission control on the sending nodes bounds its queue
     */
    public record Ports(
            RouteViewHolder views,
            LeadershipWatch leadership,
            Proposer proposer,
            ReadBarrier barrier,
            LeaderLiveness liveness,
            PendingTables pendingTables,
            MonotonicClock clock,
            WallClock wallClock,
            Executor thread,
            NodeMetrics metrics) {
        private Ports withProposer(Proposer other) {
            return new Ports(
                    views, leadership, other, barrier, liveness, pendingTables, clock, wallClock, thread, metrics);
        }
    }

    private final Ports ports;
    private final long registrationBytesMax;
    private final BrokerNameQueues queues;
    private final RefusedBrokers refusedBrokers;
    private final ConflictLog conflicts;
    private final RegistrationEvaluator evaluator;
    private final AdminCommandProcessor adminCommands;
    private final EventCounter shed;
    private final LatencyHistogram queueDurations = new LatencyHistogram();
    private final AtomicInteger registrations = new AtomicInteger(); // read by a gauge
    private long registrationBytes;

    public ProposalManager(Ports ports, ProposalLimits limits) {
        this.ports = ports.withProposer(new StorageQuota(
                ports.proposer(),
                ports.views()::view,
                limits.tableBytesMax(),
                ports.thread(),
                ports.clock(),
                ports.metrics()));
        this.registrationBytesMax = limits.registrationBytes();
        this.queues = new BrokerNameQueues(ports.thread());
        this.refusedBrokers = new RefusedBrokers(ports.clock());
        this.conflicts = new ConflictLog(ports.clock(), ports.metrics());
        this.evaluator = new RegistrationEvaluator(this.ports, refusedBrokers, conflicts);
        this.adminCommands = new AdminCommandProcessor(this.ports);
        this.shed = ports.metrics().sheds(OverloadSource.DESK);
    }

    @Override
    public CompletionStage<Outcome> handle(LeaderRequest request) {
        long queuedNanos = ports.clock().nanoTime();
        return CompletableFuture.completedStage(request)
                .thenComposeAsync(queued -> dispatch(queued, queuedNanos), ports.thread())
                .exceptionally(fault -> {
                    LOG.error("event=judging-failed broker={}", Printable.field(subject(request)), fault);
                    return new Outcome.Unknown("the leader failed while handling the request: " + fault);
                });
    }

    private CompletionStage<Outcome> dispatch(LeaderRequest request, long queuedNanos) {
        queueDurations.record(ports.clock().nanoTime() - queuedNanos);
        Leadership leadership = ports.leadership().current();
        if (!leadership.isLeader()) {
            return CompletableFuture.completedStage(notLeader(leadership));
        }
        return switch (request) {
            case LeaderRequest.Confirm confirm -> confirm(confirm);
            case LeaderRequest.Offer offer -> awaitOwnCopy(offer);
            case LeaderRequest.Direct direct ->
                direct.command() instanceof UnregisterBroker unregister
                        ? unregister(unregister.broker(), direct)
                        : adminCommands.handle(direct);
            case LeaderRequest.Register register -> register(register, register.base(), Epoch.NONE, register.arrival());
            case LeaderRequest.Update update -> update(update);
        };
    }

    /** Waits for the entry that began the update's epoch, since the sending node may have applied it first. */
    private CompletionStage<Outcome> update(LeaderRequest.Update update) {
        if (!update.epoch().beganAfter(appliedIndex())) {
            return register(update, null, update.epoch(), update.arrival());
        }
        return ports.barrier()
                .await(new ReadPolicy.AtLeast(update.epoch().index()), BARRIER_TIMEOUT)
                .handle((applied, late) -> late == null)
                .thenComposeAsync(
                        applied -> applied
                                ? register(update, null, update.epoch(), update.arrival())
                                : CompletableFuture.completedStage(new Outcome.NotLeader("")),
                        ports.thread());
    }

    private CompletionStage<Outcome> register(LeaderRequest request, Base base, Epoch updated, Arrival arrival) {
        Registration registration = registrationIn(request);
        BrokerName name = registration.broker().name();
        // A repeat of a queued registration takes over that one's index, so that the same deletions apply to both.
        LogIndex enteredAt = queues.last(name, earlier -> registration.equals(registrationIn(earlier)))
                .map(BrokerNameQueues.QueuedRequest::enteredAt)
                .orElseGet(this::appliedIndex);
        RegistrationFacts.ReceivedRegistration entered = new RegistrationFacts.ReceivedRegistration(
                registration, base, updated, arrival, enteredAt, ports.clock().nanoTime());
        long bytes = HeapBytes.REQUEST
                + HeapBytes.ofText(registration.haServerAddress())
                + HeapBytes.ofText(registration.zone())
                + HeapBytes.ofTable(registration.table());
        if (registrationBytes > 0 && registrationBytes + bytes > registrationBytesMax) {
            shed.add();
            return CompletableFuture.completedStage(new Outcome.Overloaded("registrations"));
        }
        registrationBytes += bytes;
        registrations.incrementAndGet();
        return queues.add(name, request, enteredAt, () -> evaluate(entered)).whenComplete((outcome, fault) -> {
            registrationBytes -= bytes;
            registrations.decrementAndGet();
        });
    }

    private CompletionStage<Outcome> evaluate(RegistrationFacts.ReceivedRegistration request) {
        return evaluator.evaluate(request).thenApply(outcome -> {
            if (outcome.isSuccess()) {
                refusedBrokers.accepted(request.registration());
            }
            return outcome;
        });
    }

    private CompletionStage<Outcome> unregister(BrokerIdentity broker, LeaderRequest.Direct request) {
        return queues.add(broker.name(), request, appliedIndex(), () -> {
            refusedBrokers.unregistered(BrokerSender.of(broker));
            return adminCommands.handle(request);
        });
    }

    private CompletionStage<Outcome> awaitOwnCopy(LeaderRequest.Offer offer) {
        ReplicaRecord replica = ports.views().view().replica(offer.broker());
        CompletableFuture<Outcome> result = ports.pendingTables()
                .resultOf(
                        offer,
                        replica != null && ports.liveness().hasChannel(replica.key(), replica.epoch()),
                        () -> ports.views().view().replica(offer.broker()) == null);
        boolean waits = !result.isDone();
        return result.thenComposeAsync(
                own -> own instanceof Outcome.Success stored
                        ? answer(offer, stored.index(), waits)
                        : CompletableFuture.completedStage(own),
                ports.thread());
    }

    /**
     * Confirms an offered registration that the leader has also received itself, and has stored at this index.
     *
     * @param waited whether the leader acknowledged its own copy after the offer came, which has renewed the lease
     */
    private CompletionStage<Outcome> answer(LeaderRequest.Offer offer, LogIndex storedAt, boolean waited) {
        ReplicaRecord replica = ports.views().view().replica(offer.broker());
        if (replica == null || replica.epoch().beganAfter(storedAt)) {
            return CompletableFuture.completedStage(PendingTables.NOT_STORED);
        }
        if (waited
                && queues.last(replica.key().name(), earlier -> unregisters(earlier, replica))
                        .isEmpty()) {
            return CompletableFuture.completedStage(new Outcome.Unchanged(storedAt));
        }
        return confirm(new LeaderRequest.Confirm(replica.key(), replica.epoch(), true))
                .thenApply(confirmed -> confirmed.isSuccess() ? new Outcome.Unchanged(storedAt) : confirmed);
    }

    /** Waits for a queued unregistration of the broker first, so that it is not acknowledged and then removed. */
    private CompletionStage<Outcome> confirm(LeaderRequest.Confirm request) {
        ReplicaRecord replica = ports.views().view().replica(request.broker());
        if (replica == null) {
            return ports.liveness().confirm(request.broker(), request.epoch());
        }
        return queues.afterLast(request.broker().name(), earlier -> unregisters(earlier, replica))
                .thenCompose(now -> request.newConnection()
                        ? confirmSameProcess(request, replica.identity())
                        : ports.liveness().confirm(request.broker(), request.epoch()));
    }

    /** Refuses if the registered process has ended: a new process must register even with the same data version. */
    private CompletionStage<Outcome> confirmSameProcess(LeaderRequest.Confirm request, BrokerIdentity broker) {
        return ports.liveness()
                .hasProcessEnded(broker, RestartCheck.IF_PROBES_FAILED)
                .thenCompose(ended -> ended.orElse(false)
                        ? CompletableFuture.completedStage(new Outcome.Refused(
                                Refusal.STALE_EPOCH, "the process that registered as " + broker.key() + " has ended"))
                        : ports.liveness().confirm(request.broker(), request.epoch()));
    }

    @Override
    public HeartbeatReportResult handleReport(HeartbeatReport report) {
        return ports.liveness().handleReport(report);
    }

    /** Returns the number of registrations that are queued or running. */
    public int inFlight() {
        return registrations.get();
    }

    /** Returns how long each request has waited until the proposal thread first took it up. */
    public LatencyHistogram queueDurations() {
        return queueDurations;
    }

    /** Describes the brokers refused because the route table is full, one line each. Empty unless this node leads. */
    public List<String> troubles() {
        return ports.leadership().current().isLeader()
                ? refusedBrokers.troubles(ports.views().view())
                : List.of();
    }

    /** Returns the brokers whose report of this topic a full route table has refused. Empty unless this node leads. */
    public List<BrokerIdentity> refusedReportsOf(TopicName topic) {
        return ports.leadership().current().isLeader()
                ? refusedBrokers.reporting(ports.views().view(), topic)
                : List.of();
    }

    /** Returns the brokers that claim one name and id. Empty unless this node leads. */
    public List<ConflictingBrokers> nameConflicts() {
        return ports.leadership().current().isLeader()
                ? conflicts.nameConflicts(ports.views().view())
                : List.of();
    }

    static Outcome notLeader(Leadership leadership) {
        return new Outcome.NotLeader(
                leadership.leader().map(leader -> leader.id().value()).orElse(""));
    }

    private LogIndex appliedIndex() {
        return ports.views().view().at().index();
    }

    /** Returns null if the request is neither a registration nor an update of one. */
    private static Registration registrationIn(LeaderRequest request) {
        if (request instanceof LeaderRequest.Register register) {
            return register.registration();
        }
        return request instanceof LeaderRequest.Update update ? update.changes() : null;
    }

    private static boolean unregisters(LeaderRequest request, ReplicaRecord replica) {
        return request instanceof LeaderRequest.Direct direct
                && direct.command() instanceof UnregisterBroker unregister
                && unregister.broker().address().equals(replica.address());
    }

    private static Object subject(LeaderRequest request) {
        if (request instanceof LeaderRequest.Offer offer) {
            return offer.broker();
        }
        Registration registration = registrationIn(request);
        return registration == null ? "none" : registration.broker();
    }
}
