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
            BrokerDirectory directory,
            LeadershipWatch leadership,
            Forwarder forwarder,
            Proposer proposer,
            ReadBarrier barrier,
            Prober prober,
            EventLoopLag lag,
            ReachabilityStore reachabilityStore,
            MonotonicClock clock,
            WallClock wallClock,
            Timers timers,
            NodeMetrics metrics) {}

    /** A member was told that it will not have to say so again in that term. */
    private record ReportedDisconnect(Term term, Disconnect disconnect) {}

    /** Longer than a node holds a registration, or a question about one, until a leader takes it. */
    private static final Duration FORWARDING_DELAY_MAX = Duration.ofSeconds(10);

    private final Ports ports;
    private final LivenessLimits limits;
    private final Executor owner;
    private final LagAwareProber prober;
    private final BrokerChannels channels = new BrokerChannels();
    private final ContactBuffer buffer = new ContactBuffer();
    private final SuspectSet suspects = new SuspectSet();
    private final RecentDisconnects disconnects = new RecentDisconnects(channels, buffer);
    private final Queue<ReportedDisconnect> reportedDisconnects = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean flushScheduled = new AtomicBoolean();
    private final AtomicBoolean reporting = new AtomicBoolean();
    private final AtomicInteger queryProbes = new AtomicInteger();

    // owner only
    private final ReachabilityTracker reachability;
    private BrokerHeartbeatManager
            heartbeatManager; // null while this node does not lead, nor may lead again in the same term
    private boolean suspended;
    private long suspendedNanos;
    private LogIndex followed = LogIndex.NONE;

    // written by the owner, read by any
    private volatile long lastRunNanos;
    private volatile long awakeNanos;

    // written by the owner, read by any: what describe() shows
    private volatile Map<BrokerKey, LivenessSnapshot> snapshots = Map.of();
    private volatile boolean selfPreservationOn;

    /** Reads what paths were kept. */
    public LivenessService(Ports ports, LivenessLimits limits) {
        this.ports = ports;
        this.limits = limits;
        this.owner = task -> ports.timers().after(Duration.ZERO, () -> run(task));
        this.prober = new LagAwareProber(ports.prober(), ports.lag(), ports.clock());
        this.reachability = new ReachabilityTracker(
                prober,
                channels,
                ports.reachabilityStore(),
                owner,
                ports.clock().nanoTime());
        this.lastRunNanos = ports.clock().nanoTime();
        this.awakeNanos = lastRunNanos - limits.tick().toNanos();
    }

    /** Starts ticking; the handle ends it. Called once, by the composition root, when the view stands. */
    public Timers.Timer start() {
        return ports.timers().every(limits.tick(), () -> run(this::tick));
    }

    @Override
    public void recordHeartbeat(BrokerKey broker, Epoch epoch) {
        recordHeartbeatAt(broker, epoch, ports.clock().nanoTime());
    }

    @Override
    public void recordHeartbeatAt(BrokerKey broker, Epoch epoch, long atNanos) {
        buffer.add(new LastContact(broker, epoch, atNanos, ports.self()));
    }

    @Override
    public void registered(BrokerKey broker, Epoch epoch, long atNanos) {
        recordDelayedContact(broker, epoch, atNanos, FORWARDING_DELAY_MAX.toNanos(), ports.self());
    }

    /** What the broker said up to that long before it came here: none of a life after a channel closed meanwhile. */
    private void recordDelayedContact(BrokerKey broker, Epoch epoch, long atNanos, long agoNanos, NodeId by) {
        buffer.add(new LastContact(broker, epoch, atNanos, atNanos - agoNanos, by));
    }

    @Override
    public void opened(BrokerKey broker, Epoch epoch, long connection, ChannelProbe line) {
        channels.opened(broker, epoch, connection, prober.on(line));
    }

    @Override
    public void closed(long connection, boolean counts) {
        Map<BrokerKey, Epoch> orphans = channels.closed(connection);
        if (!counts || orphans.isEmpty()) {
            return;
        }
        long now = ports.clock().nanoTime();
        orphans.forEach((broker, epoch) -> {
            suspects.add(broker, epoch, now + BrokerHeartbeatManager.DOUBT.toNanos());
            disconnects.add(broker, epoch, now);
        });
        scheduleDisconnectFlush();
    }

    /** Once for all that close together. */
    private void scheduleDisconnectFlush() {
        if (flushScheduled.compareAndSet(false, true)) {
            owner.execute(() -> {
                flushScheduled.set(false);
                flushDisconnects();
            });
        }
    }

    /** Doubtful: a close or a verdict is known, or it was not heard for more than half its timeout. */
    @Override
    public boolean isSuspect(BrokerKey broker, Epoch epoch, long timeoutMillis) {
        long now = ports.clock().nanoTime();
        if (suspects.contains(broker, epoch, now)) {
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
        recordDelayedContact(broker, epoch, ports.clock().nanoTime(), FORWARDING_DELAY_MAX.toNanos(), ports.self());
        CompletableFuture<Outcome> word = new CompletableFuture<>();
        owner.execute(() -> {
            Leadership leadership = ports.leadership().current();
            if (leadership.isLeader()) {
                startLeading(leadership.term());
                heartbeatManager.confirm(broker, epoch, word);
            } else {
                word.complete(notLeader());
            }
        });
        return word;
    }

    @Override
    public CompletionStage<LivenessReply> handleQuery(LivenessQuery query) {
        long now = ports.clock().nanoTime();
        Map<LivenessQuery.Suspect, CompletableFuture<ProbeResult>> answers = new LinkedHashMap<>();
        for (LivenessQuery.Suspect suspect : query.suspects()) {
            suspects.add(suspect.broker(), suspect.epoch(), now + BrokerHeartbeatManager.DOUBT.toNanos());
            Optional<BrokerDirectory.Registered> known = ports.directory()
                    .find(suspect.broker())
                    .filter(found -> found.epoch().equals(suspect.epoch()));
            if (suspect.dial() && known.isEmpty()) {
                continue; // not applied here yet, or no more: this node can say nothing of it
            }
            CompletionStage<ProbeResult> answer = suspect.dial()
                    ? probeOnAllPaths(known.get())
                    : CompletableFuture.completedStage(ProbeResult.SILENT);
            answers.put(suspect, answer.toCompletableFuture());
        }
        // all are made when the last broker has answered or not: an age told before that would have grown meanwhile
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> new LivenessReply(
                        ports.self(),
                        answers.entrySet().stream()
                                .flatMap(each -> observation(
                                        each.getKey(), each.getValue().join())
                                        .stream())
                                .toList()));
    }

    /** What came of a dial, unless the broker answers on a channel of its own. */
    private CompletionStage<ProbeResult> probeOnAllPaths(BrokerDirectory.Registered broker) {
        Duration within = limits.memberProbeTimeout();
        return dial(broker.address(), within)
                .thenCombine(
                        channels.ask(broker.broker(), broker.epoch(), within),
                        (dialled, asked) -> asked == ChannelProbe.Result.ANSWERED ? ProbeResult.ANSWERED : dialled);
    }

    /** For a testimony; no line is hung up on meanwhile, or a broker that lives would be said not to answer. */
    private CompletionStage<ProbeResult> dial(BrokerAddress address, Duration within) {
        queryProbes.incrementAndGet();
        return CompletableFuture.completedStage(address)
                .thenCompose(dialled -> prober.ask(dialled, within))
                .whenComplete((result, fault) -> queryProbes.decrementAndGet());
    }

    /**
     * As it is when the testimony is given, not when it was asked for. None where it would say that the broker has
     * neither a channel nor an answer, and this node may have missed the answer.
     */
    private Optional<LivenessReply.Observation> observation(LivenessQuery.Suspect suspect, ProbeResult asked) {
        int open = channels.open(suspect.broker(), suspect.epoch());
        if (asked == ProbeResult.INCONCLUSIVE && open == 0) {
            return Optional.empty();
        }
        long now = ports.clock().nanoTime();
        Optional<LastContact> heard = buffer.latest(suspect.broker())
                .filter(contact -> contact.epoch().equals(suspect.epoch()));
        return Optional.of(new LivenessReply.Observation(
                suspect.broker(),
                suspect.epoch(),
                heard.map(contact -> contact.ageMillis(now)).orElse(-1L),
                heard.map(contact -> contact.maxAgeMillis(now)).orElse(-1L),
                open,
                asked == ProbeResult.ANSWERED));
    }

    @Override
    public HeartbeatReportResult handleReport(HeartbeatReport report) {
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
        for (HeartbeatReport.Contact heard : report.contacts()) {
            recordDelayedContact(
                    heard.broker(),
                    heard.epoch(),
                    before(now, heard.ageMillis()),
                    limits.reportTimeout().toNanos(),
                    report.from());
        }
        if (!report.disconnects().isEmpty()) {
            report.disconnects()
                    .forEach(each -> reportedDisconnects.add(new ReportedDisconnect(
                            leadership.term(),
                            new Disconnect(each.broker(), each.epoch(), before(now, each.ageMillis())))));
            scheduleDisconnectFlush();
        }
        return new HeartbeatReportResult(
                true, leadership.term(), ports.directory().at());
    }

    private static long before(long nowNanos, long ageMillis) {
        return nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, ageMillis));
    }

    @Override
    public BrokerLiveness describe(BrokerKey broker, Epoch epoch) {
        long now = ports.clock().nanoTime();
        Optional<LivenessSnapshot> known = Optional.ofNullable(snapshots.get(broker))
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
    public boolean selfPreservationOn() {
        return selfPreservationOn;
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
                ports.metrics().leasesPostponed();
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
        Optional<BrokerDirectory.Snapshot> changed = refreshBrokers();
        Leadership leadership = ports.leadership().current();
        if (leadership.isLeader()) {
            lead(leadership.term(), changed);
        } else {
            follow(leadership);
        }
        reachability.tick(ports.clock().nanoTime());
    }

    private void lead(Term term, Optional<BrokerDirectory.Snapshot> changed) {
        startLeading(term);
        flushDisconnects();
        heartbeatManager.tick(changed);
        snapshots = heartbeatManager.snapshots();
        selfPreservationOn = heartbeatManager.selfPreservationOn();
    }

    /** Unless it is in office in that term already. */
    private void startLeading(Term term) {
        if (heartbeatManager != null && heartbeatManager.term().equals(term)) {
            resume();
            return;
        }
        stopLeading();
        heartbeatManager = new BrokerHeartbeatManager(
                term,
                ports,
                limits,
                prober,
                buffer,
                channels,
                reachability,
                suspects,
                this,
                owner,
                ports.clock().nanoTime());
        heartbeatManager.follow(ports.directory().take());
    }

    /** After a hand-over that nobody took: nobody was heard meanwhile, and nobody judged. */
    private void resume() {
        if (suspended) {
            suspended = false;
            heartbeatManager.postpone(ports.clock().nanoTime() - suspendedNanos);
            heartbeatManager.follow(ports.directory().take());
        }
    }

    private void follow(Leadership leadership) {
        if (heartbeatManager != null
                && heartbeatManager.term().equals(leadership.term())
                && leadership.leader().isEmpty()) {
            suspend(); // members have told what they know in this term, and would not tell it again
        } else {
            stopLeading();
            reportedDisconnects.removeIf(
                    each -> each.term().compareTo(leadership.term()) <= 0); // members tell the next one
        }
        if (!reachability.isDialling() && queryProbes.get() == 0) {
            prober.keepOnly(Set.of());
        }
        // without a leader the buffer keeps: whoever leads next hears of it, and grants full leases anyway
        // (elected but not yet in office, this node is its own leader: then it waits for the office)
        leader(leadership).ifPresent(to -> report(to, leadership.term()));
    }

    private void suspend() {
        if (!suspended) {
            suspended = true;
            suspendedNanos = ports.clock().nanoTime();
            snapshots = Map.of();
            selfPreservationOn = false;
        }
    }

    private void stopLeading() {
        if (heartbeatManager != null) {
            heartbeatManager.close();
            heartbeatManager = null;
            suspended = false;
            snapshots = Map.of();
            selfPreservationOn = false;
        }
    }

    private Optional<Member> leader(Leadership leadership) {
        return leadership.leader().filter(leader -> !leader.id().equals(ports.self()));
    }

    /** The roll, when it is another than at the last tick. */
    private Optional<BrokerDirectory.Snapshot> refreshBrokers() {
        if (ports.directory().at().equals(followed)) {
            return Optional.empty();
        }
        BrokerDirectory.Snapshot cut = ports.directory().take();
        followed = cut.at();
        Map<BrokerKey, BrokerDirectory.Registered> registered = new HashMap<>();
        cut.brokers().forEach(each -> registered.put(each.broker(), each));
        buffer.keepOnly(registered.keySet());
        suspects.keepOnly(registered.keySet());
        disconnects.keepOnly(registered, cut.at());
        channels.keepOnly(registered, cut.at());
        reachability.follow(registered, ports.clock().nanoTime());
        return Optional.of(cut);
    }

    /** Brokers that lost their last channel: to the office, or in a report at once. */
    private void flushDisconnects() {
        Leadership leadership = ports.leadership().current();
        List<Disconnect> own = disconnects.unreported(leadership.term());
        if (leadership.isLeader()) {
            startLeading(leadership.term()); // of a former one nothing would come
            own.forEach(heartbeatManager::onDisconnect);
            disconnects.markReported(own, leadership.term(), ports.clock().nanoTime());
            for (ReportedDisconnect each = reportedDisconnects.poll();
                    each != null;
                    each = reportedDisconnects.poll()) {
                heartbeatManager.onDisconnect(each.disconnect());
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
        List<Disconnect> gone = disconnects.unreported(term);
        List<HeartbeatReport.Disconnected> hungUp = gone.stream()
                .map(each -> new HeartbeatReport.Disconnected(
                        each.broker(), each.epoch(), TimeUnit.NANOSECONDS.toMillis(now - each.atNanos())))
                .toList();
        List<LastContact> drained = buffer.drain();
        drained.forEach(contact -> reachability.onContact(contact, false, now));
        List<HeartbeatReport.Contact> heard = drained.stream()
                .map(contact -> new HeartbeatReport.Contact(contact.broker(), contact.epoch(), contact.ageMillis(now)))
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
            disconnects.markReported(gone, reply.term(), ports.clock().nanoTime());
        } else {
            buffer.requeue(drained);
            ports.metrics().reportFailed();
        }
        reporting.set(false);
        if (reply.accepted() && reply.term().compareTo(term) >= 0) {
            scheduleDisconnectFlush(); // there may be some from while this report was under way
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
