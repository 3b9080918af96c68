package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.Arrival;
import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.BrokerProcess;
import io.github.raftns.namesrv.command.Command;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Proposer;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.RegisterBroker;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.command.UnregisterBroker;
import io.github.raftns.namesrv.forwarding.SubmitLimits;
import io.github.raftns.namesrv.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.leadership.ControllerApi;
import io.github.raftns.namesrv.leadership.HeartbeatReport;
import io.github.raftns.namesrv.leadership.HeartbeatReportResult;
import io.github.raftns.namesrv.leadership.Leadership;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.liveness.LeaderLiveness;
import io.github.raftns.namesrv.metrics.EventCounter;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.OverloadSource;
import io.github.raftns.namesrv.read.ReadBarrier;
import io.github.raftns.namesrv.read.ReadPolicy;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicTable;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.WallClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles writes on the Raft leader: it turns each broker registration into its difference from the applied state and
 * proposes that to the log. Other commands go to {@link AdminCommandProcessor}. {@link WriteSubmitter} calls it for
 * this node, and the Raft port for other nodes.
 *
 * <pre>
 * evaluating a registration against the route view    result
 * --------------------------------------------------  -----------------------------------------------------
 * it updates a registration that no longer exists     Refused STALE_EPOCH
 * it is an update that a later one has superseded     Unchanged
 * it is a difference from another state               Refused BASE_MOVED
 * it may come from a new process (NewProcessRule)     ask liveness, and evaluate again
 * it is a difference from a new process               Refused BODY_REQUIRED
 * the state machine would refuse it                   Refused, without a log entry
 * nothing differs, an unregister is in flight         evaluate again when that has finished
 * nothing differs, liveness confirms it               Unchanged
 * nothing differs, liveness says the broker is gone   evaluate again, three times; then Unknown
 * the whole difference exceeds the StorageQuota       Refused TABLE_FULL, before the first part only
 * something differs, or it is new                     propose the difference, or its first part
 *
 * outcome of the proposal                             result
 * --------------------------------------------------  -----------------------------------------------------
 * Applied, last part                                  Applied
 * Applied, more to come                               evaluate the rest against the new view
 * Refused BASE_MOVED                                  evaluate again, three times; then propose the full
 *                                                     table, in parts without a base
 * anything else                                       returned to the sender
 * </pre>
 *
 * <p>Each part of a large change is computed from the state that includes the previous part, and names that state as
 * its {@link Base}, so a concurrent change is either seen or causes a refusal. Only the last part is {@code complete}
 * and updates the stored data version: a registration that stops halfway still differs and is sent again. The state
 * machine checks parts without a base topic by topic, against the state at that time.
 *
 * <p>An offer (the hash of a large registration) is answered with the outcome of the same registration from another
 * node; see {@link RegistrationDeduplicator}. A registration that claims another broker's name is reported to
 * {@link ConflictLog} once its outcome is known.
 *
 * <p>Any thread may call. Evaluation runs on the worker pool, one job at a time for each broker name
 * ({@link RegistrationQueues}), and only a few large jobs at once ({@link ConcurrencyLimiter}).
 */
public final class Controller implements ControllerApi {
    private static final Logger LOG = LoggerFactory.getLogger(Controller.class);

    /**
     * The dependencies of the controller.
     *
     * @param liveness takes the followers' heartbeat reports, and confirms that a broker is still registered
     */
    public record Ports(
            RouteViewHolder views,
            LeadershipWatch leadership,
            Proposer proposer,
            ReadBarrier barrier,
            LeaderLiveness liveness,
            MonotonicClock clock,
            WallClock wallClock,
            Executor workers,
            NodeMetrics metrics) {
        private Ports withProposer(Proposer other) {
            return new Ports(views, leadership, other, barrier, liveness, clock, wallClock, workers, metrics);
        }
    }

    /** A registration with at least this many topics is large. */
    private static final int LARGE = 1_000;

    /** Enough to keep the log busy. Each large registration is written as several entries, one after another. */
    private static final int LARGE_AT_ONCE = 2;

    /** The longest time that a registration may wait in the queues: as long as its sender waits. */
    private static final Duration QUEUE_WAIT_MAX = SubmitLimits.DEFAULT.registrationTimeout();

    /**
     * With this many large registrations being parsed or queued, the leader asks for no more. The limit is low because
     * each takes four objects a topic, which the garbage collector moves while lookups wait.
     */
    private static final int READ_AHEAD = 2;

    private static final Outcome BODY_REQUIRED =
            new Outcome.Refused(Refusal.BODY_REQUIRED, "the leader has no registration with this hash");

    /** The answer to an offer whose table this node is still parsing. */
    private static final Outcome STILL_PARSING = new Outcome.Overloaded("earlier registrations");

    /** The answer to every offer of an unknown table while too many large registrations are pending. */
    public static final Outcome BUSY = new Outcome.Overloaded("large registrations");

    private final Ports ports;
    private final ControllerLimits limits;
    private final RegistrationQueues queues;
    private final AtomicInteger registrations = new AtomicInteger();
    private final AtomicLong topics = new AtomicLong(); // of those registrations
    private final RegistrationDeduplicator deduplicator = new RegistrationDeduplicator();
    private final ConcurrencyLimiter<RegistrationJob> largeJobs = new ConcurrencyLimiter<>(LARGE_AT_ONCE);
    private final AdminCommandProcessor adminCommands;
    private final EventCounter shed;
    private final ConflictLog conflicts;
    private final InFlightRequests unregisters = new InFlightRequests();
    private final StorageQuota quota;
    private final RefusedBrokers refusedBrokers;

    /** Creates a controller that does not limit the size of the state. */
    public Controller(Ports ports, ControllerLimits limits) {
        this(ports, limits, Long.MAX_VALUE);
    }

    /** @param tableBytesMax {@code raft.tableBytesMax} */
    public Controller(Ports ports, ControllerLimits limits, long tableBytesMax) {
        this.ports = ports;
        this.limits = limits;
        this.queues = new RegistrationQueues(limits.waitingPerBroker());
        this.quota =
                new StorageQuota(ports.proposer(), ports.views()::view, tableBytesMax, ports.clock(), ports.metrics());
        this.refusedBrokers = new RefusedBrokers(ports.clock());
        this.adminCommands = new AdminCommandProcessor(ports.withProposer(quota), limits);
        this.shed = ports.metrics().sheds(OverloadSource.DESK);
        this.conflicts = new ConflictLog(ports.clock(), ports.metrics());
    }

    @Override
    public CompletionStage<Outcome> handle(ControllerRequest request) {
        Leadership leadership = ports.leadership().current();
        if (!leadership.isLeader()) {
            return CompletableFuture.completedStage(notLeader(leadership));
        }
        if (request instanceof ControllerRequest.Confirm confirm) {
            return confirm(confirm);
        }
        if (request instanceof ControllerRequest.Direct direct) {
            return direct.command() instanceof UnregisterBroker unregister
                    ? unregister(unregister)
                    : direct(direct.command());
        }
        if (request instanceof ControllerRequest.Offer offer) {
            return answerOffer(offer, leadership.term());
        }
        return request instanceof ControllerRequest.Update update
                ? update(update)
                : register((ControllerRequest.Register) request, leadership.term());
    }

    private CompletionStage<Outcome> register(ControllerRequest.Register register, Term term) {
        CompletionStage<Outcome> outcome =
                enqueue(newJob(register.registration(), register.base(), Epoch.NONE, register.arrival()));
        deduplicator.record(register, term, outcome);
        return outcome;
    }

    /** An earlier success is not enough for an offer: the broker must be confirmed to be still registered. */
    private CompletionStage<Outcome> answerOffer(ControllerRequest.Offer offer, Term term) {
        Optional<RegistrationDeduplicator.Received> found = deduplicator.find(offer, term);
        if (found.isEmpty()) {
            if (isBusy()) {
                return CompletableFuture.completedStage(BUSY);
            }
            return CompletableFuture.completedStage(deduplicator.isExpected(offer) ? STILL_PARSING : BODY_REQUIRED);
        }
        return found.get().outcome().thenCompose(outcome -> {
            if (outcome.isSuccess()) {
                return confirmRegistered(found.get().broker());
            }
            return CompletableFuture.completedStage(outcome instanceof Outcome.Refused ? BODY_REQUIRED : outcome);
        });
    }

    /** A table that is parsed long before it can be proposed only fills the heap. */
    private boolean isBusy() {
        return deduplicator.expected() + largeJobs.waiting() >= READ_AHEAD;
    }

    private CompletionStage<Outcome> confirmRegistered(BrokerIdentity broker) {
        MemberRecord member = ports.views().view().member(broker.key());
        if (member == null || !member.identity().equals(broker)) {
            return CompletableFuture.completedStage(BODY_REQUIRED);
        }
        return confirm(new ControllerRequest.Confirm(broker.key(), member.epoch()))
                .thenApply(confirmation -> confirmation instanceof Outcome.Refused ? BODY_REQUIRED : confirmation);
    }

    private CompletionStage<Outcome> enqueue(ControllerRequest.Update update) {
        return enqueue(newJob(update.changes(), null, update.epoch(), update.arrival()));
    }

    private RegistrationJob newJob(Registration registration, Base base, Epoch updatedEpoch, Arrival arrival) {
        return new RegistrationJob(
                registration,
                base,
                updatedEpoch,
                arrival,
                ports.views().view().at().index(),
                ports.clock().nanoTime());
    }

    /** The node that gave the broker its epoch may have applied that entry before the leader did. */
    private CompletionStage<Outcome> update(ControllerRequest.Update update) {
        if (update.epoch().index() <= ports.views().view().at().index().value()) {
            return enqueue(update);
        }
        return ports.barrier()
                .await(new ReadPolicy.AtLeast(update.epoch().index()), limits.confirmation())
                .handle((applied, late) -> late == null)
                .thenCompose(applied ->
                        applied ? enqueue(update) : CompletableFuture.completedStage(new Outcome.NotLeader("")));
    }

    private CompletionStage<Outcome> direct(Command command) {
        return adminCommands
                .handle(command)
                .orElseGet(() -> CompletableFuture.completedStage(overloaded("admin commands")));
    }

    /**
     * A renewal that arrives meanwhile is evaluated after the unregister, so that it is not acknowledged and then lost.
     */
    private CompletionStage<Outcome> unregister(UnregisterBroker unregister) {
        BrokerSender broker = BrokerSender.of(unregister.broker());
        refusedBrokers.unregistered(broker);
        unregisters.begins(broker);
        // Inside a stage, so that the unregister also ends if something throws.
        return CompletableFuture.completedStage(unregister)
                .thenCompose(this::direct)
                .whenComplete((outcome, fault) -> unregisters.ends(broker));
    }

    private CompletionStage<Outcome> confirm(ControllerRequest.Confirm request) {
        MemberRecord member = ports.views().view().member(request.broker());
        if (member == null) {
            return ports.liveness().confirm(request.broker(), request.epoch());
        }
        CompletableFuture<Void> unregistered = new CompletableFuture<>();
        unregisters.after(BrokerSender.of(member.identity()), () -> unregistered.complete(null));
        return unregistered.thenCompose(now -> request.newConnection()
                ? confirmSameProcess(request, member.identity())
                : ports.liveness().confirm(request.broker(), request.epoch()));
    }

    /** A new process must register, even if it has the data version of the former one. */
    private CompletionStage<Outcome> confirmSameProcess(ControllerRequest.Confirm request, BrokerIdentity broker) {
        return ports.liveness()
                .hasProcessEnded(broker, false)
                .thenCompose(ended -> ended.orElse(false)
                        ? CompletableFuture.completedStage(new Outcome.Refused(
                                Refusal.STALE_EPOCH, "the process that registered as " + broker.key() + " has ended"))
                        : ports.liveness().confirm(request.broker(), request.epoch()));
    }

    @Override
    public Runnable expect(BrokerKey broker, RegistrationHash hash) {
        return deduplicator.expect(broker, hash);
    }

    @Override
    public HeartbeatReportResult handleReport(HeartbeatReport report) {
        return ports.liveness().handleReport(report);
    }

    /** Returns the number of registrations that are queued or running. */
    public int inFlight() {
        return registrations.get();
    }

    /** Describes the brokers that a full table keeps out, one line each. Empty unless this node leads. */
    public List<String> troubles() {
        return ports.leadership().current().isLeader()
                ? refusedBrokers.troubles(ports.views().view())
                : List.of();
    }

    private static Outcome notLeader(Leadership leadership) {
        return new Outcome.NotLeader(
                leadership.leader().map(leader -> leader.id().value()).orElse(""));
    }

    private Outcome overloaded(String what) {
        shed.add();
        return new Outcome.Overloaded(what);
    }

    private CompletionStage<Outcome> enqueue(RegistrationJob job) {
        if (!admit(job)) {
            release(job);
            return CompletableFuture.completedStage(overloaded("registrations"));
        }
        RegistrationQueues.Entry entry = queues.enter(job);
        switch (entry.place()) {
            case FIRST -> begin(entry.job());
            case WAITS -> {}
            case JOINED -> release(job);
            case FULL -> {
                release(job);
                return CompletableFuture.completedStage(overloaded("registrations of one broker"));
            }
        }
        return entry.job().result().minimalCompletionStage();
    }

    /** Counts the job whether or not it is admitted, so {@link #release} must always follow. */
    private boolean admit(RegistrationJob job) {
        int own = job.topics();
        long all = topics.addAndGet(own);
        return registrations.incrementAndGet() <= limits.jobs() && (all <= limits.topics() || all == own);
    }

    private void release(RegistrationJob job) {
        topics.addAndGet(-job.topics());
        registrations.decrementAndGet();
    }

    /** Large jobs must pass the concurrency limiter. */
    private static boolean isLarge(RegistrationJob job) {
        return job.topics() >= LARGE;
    }

    private void begin(RegistrationJob job) {
        if (!tryBegin(job)) {
            finish(job, overloaded("workers"));
        }
    }

    private void resubmit(RegistrationJob job) {
        if (!trySubmit(job)) {
            finish(job, overloaded("workers"));
        }
    }

    /** Large jobs start in arrival order, so that each has a chance to finish before its broker times out. */
    private boolean tryBegin(RegistrationJob job) {
        return (isLarge(job) && !largeJobs.enter(job)) || trySubmit(job);
    }

    /** Returns false when the worker pool rejects the job. */
    private boolean trySubmit(RegistrationJob job) {
        try {
            CompletionStage<Void> evaluation = CompletableFuture.runAsync(() -> evaluate(job), ports.workers());
            evaluation.whenComplete((done, fault) -> {
                if (fault != null) {
                    LOG.error(
                            "event=judging-failed broker={}", job.registration().broker(), fault);
                    finish(job, new Outcome.Unknown("fault while evaluating: " + fault));
                }
            });
            return true;
        } catch (RejectedExecutionException full) {
            return false;
        }
    }

    private void evaluate(RegistrationJob job) {
        Leadership leadership = ports.leadership().current();
        if (!leadership.isLeader()) {
            finish(job, notLeader(leadership));
            return;
        }
        if (hasWaitedTooLong(job)) {
            finish(job, overloaded("earlier registrations"));
            return;
        }
        RouteView view = ports.views().view();
        if (job.isOrphaned(view)) {
            finish(job, new Outcome.Refused(Refusal.STALE_EPOCH, "the registration that it updates no longer exists"));
            return;
        }
        if (job.isSuperseded(view)) {
            finish(job, new Outcome.Unchanged(view.at().index()));
            return;
        }
        if (job.hasStaleBase(view)) {
            finish(
                    job,
                    new Outcome.Refused(Refusal.BASE_MOVED, "the state has changed since the difference was computed"));
            return;
        }
        NewProcessRule.Result sender = job.process(view);
        switch (sender) {
            case SAME -> write(job, view, BrokerProcess.SAME);
            case NEW -> {
                if (job.isDifference()) {
                    finish(job, new Outcome.Refused(Refusal.BODY_REQUIRED, "a new process must show all its topics"));
                } else {
                    write(job, view, NewProcessRule.newProcess(view, job.registration()));
                }
            }
            case SUSPECTED, POSSIBLE -> askWhetherProcessEnded(job, sender == NewProcessRule.Result.SUSPECTED);
        }
    }

    private void askWhetherProcessEnded(RegistrationJob job, boolean suspected) {
        ports.liveness().hasProcessEnded(job.registration().broker(), suspected).whenComplete((ended, fault) -> {
            if (fault != null) {
                finish(job, new Outcome.Unknown("fault while looking for the broker's former process: " + fault));
            } else if (ended.isEmpty()) {
                finish(job, notLeader(ports.leadership().current()));
            } else {
                job.setProcessEnded(ended.get());
                resubmit(job);
            }
        });
    }

    /** Proposes what the registration changes, or confirms it if that is nothing. */
    private void write(RegistrationJob job, RouteView view, BrokerProcess process) {
        job.setConflict(NameConflict.between(view, job.registration()));
        LogIndex endedDeletions = job.endedDeletions(view, process);
        if (job.proposesFullTable() && job.needsBase()) {
            finish(job, overloaded("changes of one broker"));
        } else if (job.proposesFullTable()) {
            propose(job, job.remainingTopics(view), null, process, endedDeletions);
        } else {
            RegistrationDifference difference =
                    RegistrationDifference.between(view, job.registration(), endedDeletions, job.enteredAt());
            if (difference.refusal().isPresent()) {
                recordConflict(job, difference.refusal().get());
                finish(job, difference.refusal().get());
            } else if (!difference.isEmpty() || process.isNew()) {
                propose(job, difference.topics(), difference.base(), process, endedDeletions);
            } else if (job.applied().equals(LogIndex.NONE)) {
                confirm(job, view);
            } else {
                // Another request has written the remaining topics.
                finish(job, new Outcome.Applied(view.at().index(), 0));
            }
        }
    }

    /** The broker has long had a timeout response and may have unregistered since, which this job would undo. */
    private boolean hasWaitedTooLong(RegistrationJob job) {
        return job.applied().equals(LogIndex.NONE)
                && ports.clock().nanoTime() - job.enteredNanos() > QUEUE_WAIT_MAX.toNanos();
    }

    /** Nothing differs from the view, but an unregister, expiry or fence may be about to remove the broker. */
    private void confirm(RegistrationJob job, RouteView view) {
        BrokerIdentity broker = job.registration().broker();
        if (unregisters.deferIfAny(BrokerSender.of(broker), () -> resubmit(job))) {
            return;
        }
        Epoch epoch = view.member(broker.key()).epoch();
        ports.liveness().confirm(broker.key(), epoch).whenComplete((confirmation, fault) -> {
            if (fault != null) {
                finish(job, new Outcome.Unknown("fault while confirming: " + fault));
            } else if (confirmation instanceof Outcome.Unchanged) {
                finish(job, new Outcome.Unchanged(view.at().index()));
            } else if (confirmation instanceof Outcome.Refused && job.retryAfterRefusedRenewal()) {
                resubmit(job);
            } else if (confirmation instanceof Outcome.Refused) {
                finish(job, new Outcome.Unknown("the broker was removed, but this node has not applied that yet"));
            } else {
                finish(job, confirmation);
            }
        });
    }

    private void propose(
            RegistrationJob job,
            List<ReportedTopic> topics,
            Base base,
            BrokerProcess process,
            LogIndex endedDeletions) {
        List<ReportedTopic> part = topics.subList(0, EntrySplitter.fitting(topics, limits.partBytes()));
        boolean last = part.size() == topics.size();
        TopicTable whole = job.registration().table();
        Registration reduced =
                job.registration().withTable(new TopicTable(whole.version(), part, whole.filterServers()));
        RegisterBroker command = new RegisterBroker(
                reduced, base, last, ports.wallClock().millis(), process, endedDeletions, job.sentAfter());
        recordHeartbeat(job); // also before the write: a pending eviction would enter the log right behind it
        Registration rest =
                last ? reduced : reduced.withTable(new TopicTable(whole.version(), topics, whole.filterServers()));
        Optional<Outcome> refusal = reserve(job, new RegisterBroker(rest, base, true, 0, process, endedDeletions));
        if (refusal.isPresent()) {
            recordConflict(job, refusal.get());
            finish(job, refusal.get());
            return;
        }
        ports.proposer().propose(command).whenComplete((outcome, fault) -> {
            if (fault != null) {
                finish(job, new Outcome.Unknown("fault while proposing: " + fault));
            } else {
                onProposalOutcome(job, outcome, part, last);
            }
        });
    }

    /** Reserves space for all that the job has yet to write. Only its first part can be refused. */
    private Optional<Outcome> reserve(RegistrationJob job, RegisterBroker rest) {
        if (!job.applied().equals(LogIndex.NONE)) {
            quota.reserveRest(job.reservation(), rest);
            return Optional.empty();
        }
        Optional<Outcome> refusal = quota.reserve(job.reservation(), rest);
        if (refusal.orElse(null) instanceof Outcome.Refused refused && refused.reason() == Refusal.TABLE_FULL) {
            refusedBrokers.refused(ports.views().view(), rest.registration(), refused.detail());
        }
        return refusal;
    }

    private void recordConflict(RegistrationJob job, Outcome outcome) {
        job.conflict().ifPresent(conflict -> conflicts.record(conflict, outcome));
    }

    private void recordHeartbeat(RegistrationJob job) {
        MemberRecord member =
                ports.views().view().member(job.registration().broker().key());
        if (member != null && member.identity().equals(job.registration().broker())) {
            ports.liveness().registered(member.key(), member.epoch(), job.enteredNanos());
        }
    }

    private void onProposalOutcome(RegistrationJob job, Outcome outcome, List<ReportedTopic> part, boolean last) {
        recordConflict(job, outcome);
        if (outcome instanceof Outcome.Applied) {
            recordHeartbeat(job);
        }
        if (outcome instanceof Outcome.Applied applied && !last) {
            job.partApplied(applied.index(), part);
            resubmit(job);
        } else if (outcome instanceof Outcome.Refused refused
                && refused.reason() == Refusal.BASE_MOVED
                && !job.isDifference()) {
            job.baseMoved();
            resubmit(job);
        } else {
            finish(job, outcome);
        }
    }

    /**
     * Finishes the job and starts those queued behind it. Jobs that the worker pool rejects are finished in a loop and
     * not recursively, as there may be thousands.
     */
    private void finish(RegistrationJob job, Outcome outcome) {
        Deque<RegistrationJob> rejected = new ArrayDeque<>();
        end(job, outcome, rejected);
        while (!rejected.isEmpty()) {
            end(rejected.remove(), overloaded("workers"), rejected);
        }
    }

    private void end(RegistrationJob job, Outcome outcome, Deque<RegistrationJob> rejected) {
        if (!job.claimFinish()) {
            return;
        }
        release(job);
        quota.release(job.reservation());
        if (outcome.isSuccess()) {
            refusedBrokers.accepted(job.registration());
        }
        if (isLarge(job)) {
            largeJobs.leave(job).filter(next -> !trySubmit(next)).ifPresent(rejected::add);
        }
        // Leave the queue first, so that whoever acts on the result finds it free.
        queues.leave(job).filter(next -> !tryBegin(next)).ifPresent(rejected::add);
        job.result().complete(outcome);
    }
}
