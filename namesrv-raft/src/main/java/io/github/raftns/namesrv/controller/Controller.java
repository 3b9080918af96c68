package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.Base;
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
import io.github.raftns.namesrv.request.InFlightRequests;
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
 * The leader's desk: turns registrations into differences from the applied state, and proposes them (design D7); other
 * commands go to {@link AdminCommandProcessor}. Called here by {@link WriteSubmitter} and, for other nodes, by replication.
 *
 * <pre>
 * an offer is answered by what became of the same registration as others told it ({@link RegistrationDeduplicator})
 *
 * judge: an update of a registration that has gone ----------> Refused
 *        a difference from another state than the view's ------> Refused BASE_MOVED
 *        an update that a later one has overtaken ------------> Unchanged at the view's index
 *        nothing differs, a goodbye under way ---------------> when that is decided: judge anew
 *        nothing differs, liveness confirms it --------------> Unchanged at the view's index
 *                         liveness refuses: it has gone -----> judge anew, three times; then Unknown
 *        the machine would refuse it ------------------------> Refused, without an entry in the log
 *        a difference, or its first part ---- propose ---+---> Applied, complete: done
 *          ^            ^                                |---> Applied, more to come: judge what is left, from the
 *          |            '--------------------------------|     view that shows the part
 *          '---------------------------------------------|---> Refused BASE_MOVED: judge anew, three times; then the
 *                                                        |     table goes whole, in parts without a base
 *                                                        '---> anything else: the sender's to handle
 * </pre>
 *
 * <p>Each part of a big change is computed from the state that shows the part before it and names that as its base, so
 * whatever interleaves is seen or refused. Only the last one is {@code complete} and moves the stored data version: a
 * registration that stops half way still differs and is sent again. Parts without a base are judged topic by topic by
 * the machine, in the state they meet.
 *
 * <p>A registration that claims the name of another broker is told of once it is decided ({@link ConflictLog}).
 *
 * <p>Threads: any may call; judging runs on the workers, one job a broker name at a time ({@link RegistrationQueues}),
 * and a few large ones ({@link ConcurrencyLimiter}).
 */
public final class Controller implements ControllerApi {
    private static final Logger LOG = LoggerFactory.getLogger(Controller.class);

    /**
     * The rooms and ports it stands on.
     *
     * @param liveness takes followers' reports, and says what stands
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
            NodeMetrics metrics) {}

    /** Topics of a registration. */
    private static final int LARGE = 1_000;

    /** Enough to keep the log busy; each goes in several entries, one after another. */
    private static final int LARGE_AT_ONCE = 2;

    /** The longest that a large one waits for its turn; as long as any is held. */
    private static final Duration TURN_MAX = SubmitLimits.DEFAULT.registrationTimeout();

    /**
     * Large ones that are read, or wait for their turn, when no other is asked for. Few, since each is four objects a topic
     * that a collection moves while lookups wait.
     */
    private static final int READ_AHEAD = 2;

    private static final Outcome UNHEARD = new Outcome.Refused(Refusal.BODY_REQUIRED, "it was not told otherwise");

    /** Of an offer whose table is being read here. */
    private static final Outcome LATER = new Outcome.Overloaded("registrations before it");

    /** What any offer of a table that has not been read would be told now. */
    public static final Outcome BUSY = new Outcome.Overloaded("large registrations");

    private final Ports ports;
    private final ControllerLimits limits;
    private final RegistrationQueues lanes;
    private final AtomicInteger registrations = new AtomicInteger();
    private final AtomicLong topics = new AtomicLong(); // of those registrations
    private final RegistrationDeduplicator heard = new RegistrationDeduplicator();
    private final ConcurrencyLimiter<RegistrationJob> turns = new ConcurrencyLimiter<>(LARGE_AT_ONCE);
    private final AdminCommandProcessor directs;
    private final EventCounter shed;
    private final ConflictLog conflicts;
    private final InFlightRequests goodbyes = new InFlightRequests();

    public Controller(Ports ports, ControllerLimits limits) {
        this.ports = ports;
        this.limits = limits;
        this.lanes = new RegistrationQueues(limits.waitingPerBroker());
        this.directs = new AdminCommandProcessor(ports, limits);
        this.shed = ports.metrics().sheds(OverloadSource.DESK);
        this.conflicts = new ConflictLog(ports.clock(), ports.metrics());
    }

    @Override
    public CompletionStage<Outcome> handle(ControllerRequest request) {
        Leadership belief = ports.leadership().current();
        if (!belief.isLeader()) {
            return CompletableFuture.completedStage(notLeader(belief));
        }
        if (request instanceof ControllerRequest.Confirm confirm) {
            return confirm(confirm);
        }
        if (request instanceof ControllerRequest.Direct direct) {
            return direct.command() instanceof UnregisterBroker goodbye ? goodbye(goodbye) : direct(direct.command());
        }
        if (request instanceof ControllerRequest.Offer offer) {
            return offered(offer, belief.term());
        }
        return request instanceof ControllerRequest.Update update
                ? update(update)
                : register((ControllerRequest.Register) request, belief.term());
    }

    private CompletionStage<Outcome> register(ControllerRequest.Register register, Term term) {
        CompletionStage<Outcome> outcome = enter(job(register.registration(), register.base(), Epoch.NONE));
        heard.heard(register, term, outcome);
        return outcome;
    }

    /** What was decided before the offer came does not speak for it: whether it stands is asked anew. */
    private CompletionStage<Outcome> offered(ControllerRequest.Offer offer, Term term) {
        Optional<RegistrationDeduplicator.Heard> found = heard.find(offer, term);
        if (found.isEmpty()) {
            if (isBusy()) {
                return CompletableFuture.completedStage(BUSY);
            }
            return CompletableFuture.completedStage(heard.isExpected(offer) ? LATER : UNHEARD);
        }
        return found.get().outcome().thenCompose(outcome -> {
            if (outcome.isSuccess()) {
                return standing(found.get().broker());
            }
            return CompletableFuture.completedStage(outcome instanceof Outcome.Refused ? UNHEARD : outcome);
        });
    }

    /** What is read long before its turn only fills the heap. */
    private boolean isBusy() {
        return heard.expected() + turns.waiting() >= READ_AHEAD;
    }

    private CompletionStage<Outcome> standing(BrokerIdentity broker) {
        MemberRecord member = ports.views().view().member(broker.key());
        if (member == null || !member.identity().equals(broker)) {
            return CompletableFuture.completedStage(UNHEARD);
        }
        return confirm(new ControllerRequest.Confirm(broker.key(), member.epoch()))
                .thenApply(word -> word instanceof Outcome.Refused ? UNHEARD : word);
    }

    private CompletionStage<Outcome> enter(ControllerRequest.Update update) {
        return enter(job(update.changes(), null, update.epoch()));
    }

    private RegistrationJob job(Registration registration, Base base, Epoch updated) {
        return new RegistrationJob(
                registration,
                base,
                updated,
                ports.views().view().at().index(),
                ports.clock().nanoTime());
    }

    /** The node that told the broker of its registration may have applied it before this one. */
    private CompletionStage<Outcome> update(ControllerRequest.Update update) {
        if (update.epoch().index() <= ports.views().view().at().index().value()) {
            return enter(update);
        }
        return ports.barrier()
                .await(new ReadPolicy.AtLeast(update.epoch().index()), limits.confirmation())
                .handle((shown, late) -> late == null)
                .thenCompose(
                        shown -> shown ? enter(update) : CompletableFuture.completedStage(new Outcome.NotLeader("")));
    }

    private CompletionStage<Outcome> direct(Command command) {
        return directs.handle(command).orElseGet(() -> CompletableFuture.completedStage(overloaded("direct commands")));
    }

    /** Whatever renews the registration meanwhile is judged after it (design D8, L5). */
    private CompletionStage<Outcome> goodbye(UnregisterBroker goodbye) {
        BrokerSender broker = BrokerSender.of(goodbye.broker());
        goodbyes.begins(broker);
        // within a stage, so that whatever throws ends it as well
        return CompletableFuture.completedStage(goodbye)
                .thenCompose(this::direct)
                .whenComplete((outcome, fault) -> goodbyes.ends(broker));
    }

    private CompletionStage<Outcome> confirm(ControllerRequest.Confirm question) {
        MemberRecord member = ports.views().view().member(question.broker());
        if (member == null) {
            return ports.liveness().confirm(question.broker(), question.epoch());
        }
        CompletableFuture<Void> decided = new CompletableFuture<>();
        goodbyes.after(BrokerSender.of(member.identity()), () -> decided.complete(null));
        return decided.thenCompose(now -> ports.liveness().confirm(question.broker(), question.epoch()));
    }

    @Override
    public Runnable expect(BrokerKey broker, RegistrationHash hash) {
        return heard.expect(broker, hash);
    }

    @Override
    public HeartbeatReportResult handleReport(HeartbeatReport report) {
        return ports.liveness().handleReport(report);
    }

    /** Registrations on the desk now. */
    public int inFlight() {
        return registrations.get();
    }

    private static Outcome notLeader(Leadership belief) {
        return new Outcome.NotLeader(
                belief.leader().map(leader -> leader.id().value()).orElse(""));
    }

    private Outcome overloaded(String what) {
        shed.add();
        return new Outcome.Overloaded(what);
    }

    private CompletionStage<Outcome> enter(RegistrationJob job) {
        if (!admits(job)) {
            leaves(job);
            return CompletableFuture.completedStage(overloaded("registrations"));
        }
        RegistrationQueues.Entry entry = lanes.enter(job);
        switch (entry.place()) {
            case FIRST -> begin(entry.job());
            case WAITS -> {}
            case JOINED -> leaves(job);
            case FULL -> {
                leaves(job);
                return CompletableFuture.completedStage(overloaded("registrations of one broker"));
            }
        }
        return entry.job().result().minimalCompletionStage();
    }

    /** Counts it in, whatever the answer; {@link #leaves} must follow. */
    private boolean admits(RegistrationJob job) {
        int own = job.topics();
        long all = topics.addAndGet(own);
        return registrations.incrementAndGet() <= limits.jobs() && (all <= limits.topics() || all == own);
    }

    private void leaves(RegistrationJob job) {
        topics.addAndGet(-job.topics());
        registrations.decrementAndGet();
    }

    /** It takes its turn among others as large. */
    private static boolean isLarge(RegistrationJob job) {
        return job.topics() >= LARGE;
    }

    private void begin(RegistrationJob job) {
        if (!tryBegin(job)) {
            finish(job, overloaded("workers"));
        }
    }

    private void work(RegistrationJob job) {
        if (!trySubmit(job)) {
            finish(job, overloaded("workers"));
        }
    }

    /** Large ones in the order of their coming, so that each has a chance to end within the hold of its broker. */
    private boolean tryBegin(RegistrationJob job) {
        return (isLarge(job) && !turns.enter(job)) || trySubmit(job);
    }

    /** False when the workers take no more. */
    private boolean trySubmit(RegistrationJob job) {
        try {
            CompletionStage<Void> judging = CompletableFuture.runAsync(() -> judge(job), ports.workers());
            judging.whenComplete((done, fault) -> {
                if (fault != null) {
                    LOG.error(
                            "event=judging-failed broker={}", job.registration().broker(), fault);
                    finish(job, new Outcome.Unknown("fault while judging: " + fault));
                }
            });
            return true;
        } catch (RejectedExecutionException full) {
            return false;
        }
    }

    private void judge(RegistrationJob job) {
        Leadership belief = ports.leadership().current();
        if (!belief.isLeader()) {
            finish(job, notLeader(belief));
            return;
        }
        if (isTooLate(job)) {
            finish(job, overloaded("registrations before it"));
            return;
        }
        RouteView view = ports.views().view();
        if (job.isOrphaned(view)) {
            finish(job, new Outcome.Refused(Refusal.STALE_EPOCH, "what it updates is not registered any more"));
            return;
        }
        if (job.isSuperseded(view)) {
            finish(job, new Outcome.Unchanged(view.at().index()));
            return;
        }
        if (job.hasStaleBase(view)) {
            finish(job, new Outcome.Refused(Refusal.BASE_MOVED, "what it leaves out is not known to be so any more"));
            return;
        }
        job.setConflict(NameConflict.between(view, job.registration()));
        if (job.proposesFullTable() && job.needsBase()) {
            finish(job, overloaded("changes of one broker"));
        } else if (job.proposesFullTable()) {
            propose(job, job.remainingTopics(view), null);
        } else {
            RegistrationDifference difference =
                    RegistrationDifference.between(view, job.registration(), job.enteredAt());
            if (difference.refusal().isPresent()) {
                decided(job, difference.refusal().get());
                finish(job, difference.refusal().get());
            } else if (!difference.isEmpty()) {
                propose(job, difference.topics(), difference.base());
            } else if (job.applied().equals(LogIndex.NONE)) {
                confirm(job, view);
            } else {
                // somebody else brought the rest
                finish(job, new Outcome.Applied(view.at().index(), 0));
            }
        }
    }

    /** Its broker was told so long ago, and may have said goodbye since, which this would undo (L5). */
    private boolean isTooLate(RegistrationJob job) {
        return job.applied().equals(LogIndex.NONE)
                && ports.clock().nanoTime() - job.enteredNanos() > TURN_MAX.toNanos();
    }

    /** Nothing differs from what this view shows, which a goodbye or a verdict may be about to remove. */
    private void confirm(RegistrationJob job, RouteView view) {
        BrokerIdentity broker = job.registration().broker();
        if (goodbyes.deferIfAny(BrokerSender.of(broker), () -> work(job))) {
            return;
        }
        Epoch epoch = view.member(broker.key()).epoch();
        ports.liveness().confirm(broker.key(), epoch).whenComplete((word, fault) -> {
            if (fault != null) {
                finish(job, new Outcome.Unknown("fault while confirming: " + fault));
            } else if (word instanceof Outcome.Unchanged) {
                finish(job, new Outcome.Unchanged(view.at().index()));
            } else if (word instanceof Outcome.Refused && job.retryAfterRefusedRenewal()) {
                work(job);
            } else if (word instanceof Outcome.Refused) {
                finish(job, new Outcome.Unknown("it has gone, and this node's view still shows it"));
            } else {
                finish(job, word);
            }
        });
    }

    private void propose(RegistrationJob job, List<ReportedTopic> topics, Base base) {
        List<ReportedTopic> part = topics.subList(0, EntrySplitter.fitting(topics, limits.partBytes()));
        boolean last = part.size() == topics.size();
        TopicTable whole = job.registration().table();
        Registration reduced =
                job.registration().withTable(new TopicTable(whole.version(), part, whole.filterServers()));
        RegisterBroker command =
                new RegisterBroker(reduced, base, last, ports.wallClock().millis());
        noteSignOfLife(job); // before it is written, too: a verdict that is ready would go into the log right behind it
        ports.proposer().propose(command).whenComplete((outcome, fault) -> {
            if (fault != null) {
                finish(job, new Outcome.Unknown("fault while proposing: " + fault));
            } else {
                goOn(job, outcome, part, last);
            }
        });
    }

    private void decided(RegistrationJob job, Outcome outcome) {
        job.conflict().ifPresent(conflict -> conflicts.record(conflict, outcome));
    }

    private void noteSignOfLife(RegistrationJob job) {
        MemberRecord member =
                ports.views().view().member(job.registration().broker().key());
        if (member != null && member.identity().equals(job.registration().broker())) {
            ports.liveness().registered(member.key(), member.epoch(), job.enteredNanos());
        }
    }

    private void goOn(RegistrationJob job, Outcome outcome, List<ReportedTopic> part, boolean last) {
        decided(job, outcome);
        if (outcome instanceof Outcome.Applied) {
            noteSignOfLife(job);
        }
        if (outcome instanceof Outcome.Applied applied && !last) {
            job.partApplied(applied.index(), part);
            work(job);
        } else if (outcome instanceof Outcome.Refused refused
                && refused.reason() == Refusal.BASE_MOVED
                && !job.isDifference()) {
            job.baseMoved();
            work(job);
        } else {
            finish(job, outcome);
        }
    }

    /** Where workers take no more, those behind it end too: one after another and not within each other, as they may be thousands. */
    private void finish(RegistrationJob job, Outcome outcome) {
        Deque<RegistrationJob> turnedAway = new ArrayDeque<>();
        end(job, outcome, turnedAway);
        while (!turnedAway.isEmpty()) {
            end(turnedAway.remove(), overloaded("workers"), turnedAway);
        }
    }

    private void end(RegistrationJob job, Outcome outcome, Deque<RegistrationJob> turnedAway) {
        if (!job.claimFinish()) {
            return;
        }
        leaves(job);
        if (isLarge(job)) {
            turns.leave(job).filter(next -> !trySubmit(next)).ifPresent(turnedAway::add);
        }
        // the lane first: whoever acts on the result finds it free
        lanes.leave(job).filter(next -> !tryBegin(next)).ifPresent(turnedAway::add);
        job.result().complete(outcome);
    }
}
