package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.Arrival;
import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Proposer;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.UnregisterBroker;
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
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.WallClock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles writes on the Raft leader. It admits and queues each broker registration, which a {@link
 * RegistrationEvaluator} then turns into log entries. Other commands go to {@link AdminCommandProcessor}. {@link
 * WriteSubmitter} calls it for this node, and the Raft port for other nodes.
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

    private final Ports ports;
    private final ControllerLimits limits;
    private final RegistrationQueues queues;
    private final AtomicInteger registrations = new AtomicInteger();
    private final AtomicLong topics = new AtomicLong(); // of those registrations

    private final ConcurrencyLimiter<RegistrationJob> largeJobs = new ConcurrencyLimiter<>(LARGE_AT_ONCE);
    private final AdminCommandProcessor adminCommands;
    private final EventCounter shed;
    private final InFlightRequests unregisters = new InFlightRequests();
    private final StorageQuota quota;
    private final RefusedBrokers refusedBrokers;
    private final RegistrationEvaluator evaluator;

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
        this.evaluator =
                new RegistrationEvaluator(ports, limits.partBytes(), quota, refusedBrokers, unregisters, new Jobs());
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
                    ? unregister(BrokerSender.of(unregister.broker()), direct)
                    : direct(direct);
        }
        return request instanceof ControllerRequest.Update update
                ? update(update)
                : register((ControllerRequest.Register) request);
    }

    private CompletionStage<Outcome> register(ControllerRequest.Register register) {
        return enqueue(newJob(register.registration(), register.base(), Epoch.NONE, register.arrival()));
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

    private CompletionStage<Outcome> direct(ControllerRequest.Direct request) {
        return adminCommands
                .handle(request)
                .orElseGet(() -> CompletableFuture.completedStage(overloaded("admin commands")));
    }

    /**
     * A renewal that arrives meanwhile is evaluated after the unregister, so that it is not acknowledged and then lost.
     */
    private CompletionStage<Outcome> unregister(BrokerSender broker, ControllerRequest.Direct unregister) {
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

    /** Returns the brokers whose report of this topic a full table keeps out. Empty unless this node leads. */
    public List<BrokerIdentity> refusedReportsOf(TopicName topic) {
        return ports.leadership().current().isLeader()
                ? refusedBrokers.reporting(ports.views().view(), topic)
                : List.of();
    }

    static Outcome notLeader(Leadership leadership) {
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

    /** Large jobs start in arrival order, so that each has a chance to finish before its broker times out. */
    private boolean tryBegin(RegistrationJob job) {
        return (isLarge(job) && !largeJobs.enter(job)) || trySubmit(job);
    }

    /** Returns false when the worker pool rejects the job. */
    private boolean trySubmit(RegistrationJob job) {
        try {
            CompletionStage<Void> evaluation =
                    CompletableFuture.runAsync(() -> evaluator.evaluate(job), ports.workers());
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

    private final class Jobs implements RegistrationEvaluator.Scheduler {
        @Override
        public void evaluateAgain(RegistrationJob job) {
            if (!trySubmit(job)) {
                shed(job, "workers");
            }
        }

        @Override
        public void finish(RegistrationJob job, Outcome outcome) {
            Controller.this.finish(job, outcome);
        }

        @Override
        public void shed(RegistrationJob job, String what) {
            finish(job, overloaded(what));
        }
    }
}
