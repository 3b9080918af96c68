package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Proposer;
import io.github.raftns.namesrv.leadership.Forwarder;
import io.github.raftns.namesrv.leadership.HeartbeatReport;
import io.github.raftns.namesrv.leadership.HeartbeatReportResult;
import io.github.raftns.namesrv.leadership.Leadership;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.leadership.LivenessQuery;
import io.github.raftns.namesrv.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.leadership.LivenessReply;
import io.github.raftns.namesrv.leadership.Member;
import io.github.raftns.namesrv.leadership.NodeId;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.probe.ProbeResult;
import io.github.raftns.namesrv.probe.Prober;
import io.github.raftns.namesrv.read.ReadBarrier;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where signs of life and closed channels come in, on every node, and where they go: into the leader's {@link BrokerHeartbeatManager} when this node
 * leads, to the leader in one report a tick when it follows (design D2), a lost broker at once (D11). It also answers
 * what a leader asks before a verdict (D13), says which renewals are doubtful (D8), and finds out which brokers' own
 * addresses answer this node (D12). Nothing here enters the log but verdicts.
 *
 * <p>Threads: the public methods on any thread, none blocks; everything else, the office above all, belongs to one
 * owner, the timer thread that runs the tick. Event loops reach it through {@link ContactBuffer} and a queue, so a
 * heartbeat waits for nobody; whatever completes elsewhere comes back to the owner as a task.
 *
 * <p>Whenever the owner runs it looks how long it did not: a node that was paused heard nobody (design A7), so all
 * leases are pushed back before anything is judged. Nor does one hear that is behind with its sockets ({@link EventLoopLag}).
 */
public final class LivenessService implements BrokerActivity, LeaderLiveness, LivenessQueryHandler {
    private static final Logger LOG = LoggerFactory.getLogger(LivenessService.class);

    /**
     * The rooms and ports that liveness stands on.
     *
     * @param members of the cluster as it is now, this node too
     */
    public record Ports(
            NodeId self,
            Supplier<List<Member>> members,
            BrokerDirectory roll,
            LeadershipWatch leadership,
            Forwarder forwarder,
            Proposer proposer,
            ReadBarrier barrier,
            Prober prober,
            EventLoopLag backlog,
            ReachabilityStore paths,
            MonotonicClock clock,
            WallClock wallClock,
            Timers timers,
            NodeMetrics meters) {}

    /** A member was told that it will not have to say so again in that term. */
    private record Told(Term in, Disconnect hangUp) {}

    /** Longer than a node holds a registration, or a question about one, until a leader takes it. */
    private static final Duration CARRIED = Duration.ofSeconds(10);

    private final Ports ports;
    private final LivenessLimits limits;
    private final Executor owner;
    private final LagAwareProber questions;
    private final BrokerChannels channels = new BrokerChannels();
    private final ContactBuffer buffer = new ContactBuffer();
    private final SuspectSet suspects = new SuspectSet();
    private final RecentDisconnects disconnects = new RecentDisconnects(channels, buffer);
    private final Queue<Told> reportedHangUps = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean passingOn = new AtomicBoolean();
    private final AtomicBoolean reporting = new AtomicBoolean();
    private final AtomicInteger testimonyDials = new AtomicInteger();

    // owner only
    private final ReachabilityTracker paths;
    private BrokerHeartbeatManager
            heartbeatManager; // null while this node does not lead, nor may lead again in the same term
    private boolean suspended;
    private long suspendedNanos;
    private LogIndex followed = LogIndex.NONE;

    // written by the owner, read by any
    private volatile long lastRunNanos;
    private volatile long awakeNanos;

    // written by the owner, read by any: what describe() shows
    private volatile Map<BrokerKey, LivenessSnapshot> shown = Map.of();
    private volatile boolean guardIsOn;

    /** Reads what paths were kept. */
    public LivenessService(Ports ports, LivenessLimits limits) {
        this.ports = ports;
        this.limits = limits;
        this.owner = task -> ports.timers().after(Duration.ZERO, () -> run(task));
        this.questions = new LagAwareProber(ports.prober(), ports.backlog(), ports.clock());
        this.paths = new ReachabilityTracker(
                questions, channels, ports.paths(), owner, ports.clock().nanoTime());
        this.lastRunNanos = ports.clock().nanoTime();
        this.awakeNanos = lastRunNanos - limits.tick().toNanos();
    }

    /** Starts ticking; the handle ends it. Called once, by the composition root, when the view stands. */
    public Timers.Timer start() {
        return ports.timers().every(limits.tick(), () -> run(this::tick));
    }

    @Override
    public void heard(BrokerKey broker, Epoch epoch) {
        heardAt(broker, epoch, ports.clock().nanoTime());
    }

    @Override
    public void heardAt(BrokerKey broker, Epoch epoch, long atNanos) {
        buffer.note(new LastContact(broker, epoch, atNanos, ports.self()));
    }

    @Override
    public void registered(BrokerKey broker, Epoch epoch, long atNanos) {
        told(broker, epoch, atNanos, CARRIED.toNanos(), ports.self());
    }

    /** What the broker said up to that long before it came here: none of a life after a channel closed meanwhile. */
    private void told(BrokerKey broker, Epoch epoch, long atNanos, long agoNanos, NodeId by) {
        buffer.note(new LastContact(broker, epoch, atNanos, atNanos - agoNanos, by));
    }

    @Override
    public void opened(BrokerKey broker, Epoch epoch, long connection, ChannelProbe line) {
        channels.opened(broker, epoch, connection, questions.on(line));
    }

    @Override
    public void closed(long connection, boolean counts) {
        Map<BrokerKey, Epoch> orphans = channels.closed(connection);
        if (!counts || orphans.isEmpty()) {
            return;
        }
        long now = ports.clock().nanoTime();
        orphans.forEach((broker, epoch) -> {
            suspects.note(broker, epoch, now + BrokerHeartbeatManager.DOUBT.toNanos());
            disconnects.note(broker, epoch, now);
        });
        soonPassOnHangUps();
    }

    /** Once for all that close together. */
    private void soonPassOnHangUps() {
        if (passingOn.compareAndSet(false, true)) {
            owner.execute(() -> {
                passingOn.set(false);
                passOnHangUps();
            });
        }
    }

    /** Doubtful: a close or a verdict is known, or it was not heard for more than half its timeout. */
    @Override
    public boolean isDoubtful(BrokerKey broker, Epoch epoch, long timeoutMillis) {
        long now = ports.clock().nanoTime();
        if (suspects.hold(broker, epoch, now)) {
            return true;
        }
        long patience = timeoutMillis > 0 ? timeoutMillis : limits.timeout().toMillis();
        return buffer.latest(broker)
                .filter(contact -> contact.epoch().equals(epoch))
                .map(contact -> contact.ageMillis(now) > patience / 2)
                .orElse(true);
    }

    @Override
    public CompletionStage<Outcome> confirm(BrokerKey broker, Epoch epoch) {
        if (!ports.leadership().current().isLeader()) {
            return CompletableFuture.completedStage(notLeader());
        }
        told(broker, epoch, ports.clock().nanoTime(), CARRIED.toNanos(), ports.self());
        CompletableFuture<Outcome> word = new CompletableFuture<>();
        owner.execute(() -> {
            Leadership leadership = ports.leadership().current();
            if (leadership.isLeader()) {
                enterOffice(leadership.term());
                heartbeatManager.confirm(broker, epoch, word);
            } else {
                word.complete(notLeader());
            }
        });
        return word;
    }

    @Override
    public CompletionStage<LivenessReply> testify(LivenessQuery query) {
        long now = ports.clock().nanoTime();
        Map<LivenessQuery.Suspect, CompletableFuture<ProbeResult>> answers = new LinkedHashMap<>();
        for (LivenessQuery.Suspect suspect : query.suspects()) {
            suspects.note(suspect.broker(), suspect.epoch(), now + BrokerHeartbeatManager.DOUBT.toNanos());
            Optional<BrokerDirectory.Registered> known = ports.roll()
                    .find(suspect.broker())
                    .filter(found -> found.epoch().equals(suspect.epoch()));
            if (suspect.dial() && known.isEmpty()) {
                continue; // not applied here yet, or no more: this node can say nothing of it
            }
            CompletionStage<ProbeResult> answer =
                    suspect.dial() ? askOnAllPaths(known.get()) : CompletableFuture.completedStage(ProbeResult.SILENT);
            answers.put(suspect, answer.toCompletableFuture());
        }
        // all are made when the last broker has answered or not: an age told before that would have grown meanwhile
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> new LivenessReply(
                        ports.self(),
                        answers.entrySet().stream()
                                .flatMap(each ->
                                        statement(each.getKey(), each.getValue().join()).stream())
                                .toList()));
    }

    /** What came of a dial, unless the broker answers on a channel of its own. */
    private CompletionStage<ProbeResult> askOnAllPaths(BrokerDirectory.Registered broker) {
        Duration within = limits.dial();
        return dial(broker.address(), within)
                .thenCombine(
                        channels.ask(broker.broker(), broker.epoch(), within),
                        (dialled, asked) -> asked == ChannelProbe.Word.ANSWERED ? ProbeResult.ANSWERED : dialled);
    }

    /** For a testimony; no line is hung up on meanwhile, or a broker that lives would be said not to answer. */
    private CompletionStage<ProbeResult> dial(BrokerAddress address, Duration within) {
        testimonyDials.incrementAndGet();
        return CompletableFuture.completedStage(address)
                .thenCompose(dialled -> questions.ask(dialled, within))
                .whenComplete((result, fault) -> testimonyDials.decrementAndGet());
    }

    /**
     * As it is when the testimony is given, not when it was asked for. None where it would say that the broker has
     * neither a channel nor an answer, and this node may have missed the answer.
     */
    private Optional<LivenessReply.Statement> statement(LivenessQuery.Suspect suspect, ProbeResult asked) {
        int open = channels.open(suspect.broker(), suspect.epoch());
        if (asked == ProbeResult.INCONCLUSIVE && open == 0) {
            return Optional.empty();
        }
        long now = ports.clock().nanoTime();
        Optional<LastContact> heard = buffer.latest(suspect.broker())
                .filter(contact -> contact.epoch().equals(suspect.epoch()));
        return Optional.of(new LivenessReply.Statement(
                suspect.broker(),
                suspect.epoch(),
                heard.map(contact -> contact.ageMillis(now)).orElse(-1L),
                heard.map(contact -> contact.oldestMillis(now)).orElse(-1L),
                open,
                asked == ProbeResult.ANSWERED));
    }

    @Override
    public HeartbeatReportResult heard(HeartbeatReport report) {
        Leadership leadership = ports.leadership().current();
        if (!leadership.isLeader()) {
            return HeartbeatReportResult.NOT_ACCEPTED;
        }
        long now = ports.clock().nanoTime();
        if (isPause(now - lastRunNanos) || now - awakeNanos < limits.tick().toNanos()) {
            // it may have waited for as long as this node stood still, and what it tells be that much older; its sender
            // tells it again
            return HeartbeatReportResult.NOT_ACCEPTED;
        }
        for (HeartbeatReport.Heard heard : report.heard()) {
            told(
                    heard.broker(),
                    heard.epoch(),
                    before(now, heard.ageMillis()),
                    limits.reportTimeout().toNanos(),
                    report.from());
        }
        if (!report.hungUp().isEmpty()) {
            report.hungUp()
                    .forEach(each -> reportedHangUps.add(new Told(
                            leadership.term(),
                            new Disconnect(each.broker(), each.epoch(), before(now, each.ageMillis())))));
            soonPassOnHangUps();
        }
        return new HeartbeatReportResult(true, leadership.term(), ports.roll().at());
    }

    private static long before(long nowNanos, long ageMillis) {
        return nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, ageMillis));
    }

    @Override
    public BrokerLiveness describe(BrokerKey broker, Epoch epoch) {
        long now = ports.clock().nanoTime();
        Optional<LivenessSnapshot> known = Optional.ofNullable(shown.get(broker))
                .filter(each -> each.epoch().equals(epoch));
        Optional<LastContact> seen =
                buffer.latest(broker).filter(contact -> contact.epoch().equals(epoch));
        return new BrokerLiveness(
                known.map(each -> Math.max(0, TimeUnit.NANOSECONDS.toMillis(each.deadlineNanos() - now)))
                        .orElse(-1L),
                seen.map(contact -> contact.ageMillis(now)).orElse(-1L),
                seen.map(contact -> contact.by().value()).orElse(""),
                known.map(LivenessSnapshot::path).orElse(ProbePath.NONE),
                known.map(LivenessSnapshot::notes).orElse(""));
    }

    /** Whether this node leads and holds verdicts back, since too many brokers would go at once (design D13). Any thread. */
    public boolean guardIsOn() {
        return guardIsOn;
    }

    /** The one door of the owner's thread: looks first how long it did not run. */
    private void run(Runnable task) {
        long now = ports.clock().nanoTime();
        long gap = now - lastRunNanos;
        if (isPause(gap)) {
            awakeNanos = now;
            disconnects.postpone(gap);
            if (heartbeatManager != null) {
                suspendedNanos += gap;
                heartbeatManager.postpone(gap);
                ports.meters().leasesPostponed();
                LOG.warn("event=pause millis={} leases=postponed", TimeUnit.NANOSECONDS.toMillis(gap));
            }
        }
        lastRunNanos = now; // last: until then a report sees the pause
        task.run();
    }

    /** Whether the owner ran so much later than it should. */
    private boolean isPause(long gapNanos) {
        return gapNanos > limits.tick().plus(limits.pauseMin()).toNanos();
    }

    private void tick() {
        Optional<BrokerDirectory.Cut> changed = roll();
        Leadership leadership = ports.leadership().current();
        if (leadership.isLeader()) {
            lead(leadership.term(), changed);
        } else {
            follow(leadership);
        }
        paths.tick(ports.clock().nanoTime());
    }

    private void lead(Term term, Optional<BrokerDirectory.Cut> changed) {
        enterOffice(term);
        passOnHangUps();
        heartbeatManager.tick(changed);
        shown = heartbeatManager.shown();
        guardIsOn = heartbeatManager.guardIsOn();
    }

    /** Unless it is in office in that term already. */
    private void enterOffice(Term term) {
        if (heartbeatManager != null && heartbeatManager.term().equals(term)) {
            goOn();
            return;
        }
        leaveOffice();
        heartbeatManager = new BrokerHeartbeatManager(
                term,
                ports,
                limits,
                questions,
                buffer,
                channels,
                paths,
                suspects,
                this,
                owner,
                ports.clock().nanoTime());
        heartbeatManager.follow(ports.roll().take());
    }

    /** After a hand-over that nobody took: nobody was heard meanwhile, and nobody judged. */
    private void goOn() {
        if (suspended) {
            suspended = false;
            heartbeatManager.postpone(ports.clock().nanoTime() - suspendedNanos);
            heartbeatManager.follow(ports.roll().take());
        }
    }

    private void follow(Leadership leadership) {
        if (heartbeatManager != null
                && heartbeatManager.term().equals(leadership.term())
                && leadership.leader().isEmpty()) {
            suspend(); // members have told what they know in this term, and would not tell it again
        } else {
            leaveOffice();
            reportedHangUps.removeIf(each -> each.in().compareTo(leadership.term()) <= 0); // members tell the next one
        }
        if (!paths.isDialling() && testimonyDials.get() == 0) {
            questions.keepOnly(Set.of());
        }
        // without a leader the buffer keeps: whoever leads next hears of it, and grants full leases anyway
        // (elected but not yet in office, this node is its own leader: then it waits for the office)
        leader(leadership).ifPresent(to -> report(to, leadership.term()));
    }

    private void suspend() {
        if (!suspended) {
            suspended = true;
            suspendedNanos = ports.clock().nanoTime();
            shown = Map.of();
            guardIsOn = false;
        }
    }

    private void leaveOffice() {
        if (heartbeatManager != null) {
            heartbeatManager.close();
            heartbeatManager = null;
            suspended = false;
            shown = Map.of();
            guardIsOn = false;
        }
    }

    private Optional<Member> leader(Leadership leadership) {
        return leadership.leader().filter(leader -> !leader.id().equals(ports.self()));
    }

    /** The roll, when it is another than at the last tick. */
    private Optional<BrokerDirectory.Cut> roll() {
        if (ports.roll().at().equals(followed)) {
            return Optional.empty();
        }
        BrokerDirectory.Cut cut = ports.roll().take();
        followed = cut.at();
        Map<BrokerKey, BrokerDirectory.Registered> registered = new HashMap<>();
        cut.brokers().forEach(each -> registered.put(each.broker(), each));
        buffer.keepOnly(registered.keySet());
        suspects.keepOnly(registered.keySet());
        disconnects.keepOnly(registered, cut.at());
        channels.keepOnly(registered, cut.at());
        paths.follow(registered, ports.clock().nanoTime());
        return Optional.of(cut);
    }

    /** Brokers that lost their last channel: to the office, or in a report at once. */
    private void passOnHangUps() {
        Leadership leadership = ports.leadership().current();
        List<Disconnect> own = disconnects.untold(leadership.term());
        if (leadership.isLeader()) {
            enterOffice(leadership.term()); // of a former one nothing would come
            own.forEach(heartbeatManager::hungUp);
            disconnects.told(own, leadership.term(), ports.clock().nanoTime());
            for (Told each = reportedHangUps.poll(); each != null; each = reportedHangUps.poll()) {
                heartbeatManager.hungUp(each.hangUp());
            }
        } else if (!own.isEmpty()) {
            leader(leadership).ifPresent(to -> report(to, leadership.term()));
        }
    }

    private void report(Member leader, Term term) {
        if (!reporting.compareAndSet(false, true)) {
            return;
        }
        long now = ports.clock().nanoTime();
        List<Disconnect> gone = disconnects.untold(term);
        List<HeartbeatReport.HungUp> hungUp = gone.stream()
                .map(each -> new HeartbeatReport.HungUp(
                        each.broker(), each.epoch(), TimeUnit.NANOSECONDS.toMillis(now - each.atNanos())))
                .toList();
        List<LastContact> drained = buffer.drain();
        drained.forEach(contact -> paths.heard(contact, false, now));
        List<HeartbeatReport.Heard> heard = drained.stream()
                .map(contact -> new HeartbeatReport.Heard(contact.broker(), contact.epoch(), contact.ageMillis(now)))
                .toList();
        boolean handedOver = false;
        try {
            ports.forwarder()
                    .report(leader, new HeartbeatReport(ports.self(), heard, hungUp), limits.reportTimeout())
                    .whenComplete((reply, fault) -> {
                        if (fault != null) {
                            LOG.error("the forwarder broke its promise never to complete exceptionally", fault);
                        }
                        reported(drained, gone, term, fault == null ? reply : HeartbeatReportResult.NOT_ACCEPTED);
                    });
            handedOver = true;
        } finally {
            if (!handedOver) {
                reported(
                        drained,
                        gone,
                        term,
                        HeartbeatReportResult.NOT_ACCEPTED); // or this node would never report again
            }
        }
    }

    /** @param term that this node follows; a leader that has not heard of its own end may answer for an older one */
    private void reported(List<LastContact> drained, List<Disconnect> gone, Term term, HeartbeatReportResult reply) {
        if (reply.accepted()) {
            disconnects.told(gone, reply.term(), ports.clock().nanoTime());
        } else {
            buffer.giveBack(drained);
            ports.meters().reportFailed();
        }
        reporting.set(false);
        if (reply.accepted() && reply.term().compareTo(term) >= 0) {
            soonPassOnHangUps(); // there may be some from while this report was under way
        }
    }

    private Outcome notLeader() {
        return new Outcome.NotLeader(ports.leadership()
                .current()
                .leader()
                .map(leader -> leader.id().value())
                .orElse(""));
    }
}
