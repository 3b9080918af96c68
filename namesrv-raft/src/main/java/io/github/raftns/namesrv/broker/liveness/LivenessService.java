package io.github.raftns.namesrv.broker.liveness;

import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.brokerOf;
import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.epochOf;

import io.github.raftns.namesrv.broker.address.BrokerContacts;
import io.github.raftns.namesrv.broker.address.LastRequest;
import io.github.raftns.namesrv.broker.probe.ProvenAddresses;
import io.github.raftns.namesrv.broker.probe.SharedProber;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.replication.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.request.health.EventLoopLag;
import io.github.raftns.namesrv.request.health.ThreadPauseDetector;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.StockTiming;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the heartbeats and disconnects of brokers on every node, and passes them to the leader. On the leader they
 * go to the {@link BrokerHeartbeatManager}. A follower sends one report each tick, and a disconnect at once. The
 * service also answers the leader's query before an eviction, tells handlers which renewals are suspect, and finds out
 * which brokers answer this node's probes. Only removals, fences and unfences enter the log.
 *
 * <p>The public methods may be called on any thread and never block. Everything else belongs to the liveness thread,
 * the timer thread that runs the tick. Event loops reach it through {@link HeartbeatBuffer} and a queue, so a heartbeat
 * never waits. Results from other threads come back to it as tasks.
 *
 * <p>Before each task the liveness thread checks how long it did not run. A paused node received no heartbeats, so it
 * extends all leases by the pause before it decides anything. For a node that only lags, see {@link EventLoopLag}.
 *
 * <p>For one tick after a pause the leader rejects reports, which may have waited through it. During a lag, leases
 * expire only up to the time to which the sockets have been read.
 */
public final class LivenessService implements BrokerActivity, LeaderLiveness, LivenessQueryHandler {
    private static final Logger LOG = LoggerFactory.getLogger(LivenessService.class);

    /** @param members the current members of the cluster, this node included */
    public record Ports(
            NodeId self,
            Supplier<List<Member>> members,
            BrokerDirectory directory,
            LeadershipWatch leadership,
            Forwarder forwarder,
            Proposer proposer,
            ReadBarrier barrier,
            SharedProber prober,
            EventLoopLag lag,
            ProvenAddresses proven,
            BrokerContacts contacts,
            MonotonicClock clock,
            WallClock wallClock,
            Timers timers,
            NodeMetrics metrics) {}

    /** A disconnect that was accepted from a member, which will not report it again in that term. */
    private record ReportedDisconnect(Term term, Disconnect disconnect) {}

    /** The longest time that a registration or confirmation request can wait on a node before a leader gets it. */
    private static final Duration FORWARDING_DELAY_MAX = Duration.ofSeconds(10);

    private final Ports ports;
    private final LivenessLimits limits;
    private final Executor owner;
    private final ThreadPauseDetector pauses;
    private final BrokerChannels channels = new BrokerChannels();
    private final HeartbeatBuffer heartbeats;
    private final Queue<ReportedDisconnect> reportedDisconnects = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean flushScheduled = new AtomicBoolean();
    private final AtomicBoolean reporting = new AtomicBoolean();
    private final LivenessQueryResponder responder;

    // Liveness thread only.
    private final ReachabilityTracker reachability;
    private final Map<BrokerDirectory.Registered, Long> fencedSinceNanos = new HashMap<>(); // of merely silent brokers
    private BrokerHeartbeatManager heartbeatManager; // null unless this node leads, or may lead again in this term
    private boolean suspended;
    private long suspendedNanos;
    private LogIndex followed = LogIndex.NONE;
    private Long firstLeaderNanos; // null until this node has known a leader

    // Written by the liveness thread and read by any, for operators.
    private volatile Map<BrokerKey, LivenessSnapshot> snapshots = Map.of();
    private volatile boolean selfPreservationOn;

    public LivenessService(Ports ports, LivenessLimits limits) {
        this.ports = ports;
        this.limits = limits;
        this.heartbeats = new HeartbeatBuffer(
                channels, broker -> ports.proven().of(broker).isPresent());
        this.owner = task -> ports.timers().after(Duration.ZERO, () -> run(task));
        this.reachability = new ReachabilityTracker(ports.prober(), channels, ports.proven(), owner);
        this.responder =
                new LivenessQueryResponder(ports, limits.memberProbeTimeout(), reachability, channels, heartbeats);
        this.pauses = new ThreadPauseDetector(
                limits.tick(), limits.pauseMin(), ports.clock().nanoTime());
    }

    /** Starts the tick; the handle stops it. Called once, when the route view is available. */
    public Timers.Timer start() {
        return ports.timers().every(limits.tick(), () -> run(this::tick));
    }

    @Override
    public void recordHeartbeat(BrokerKey broker, Epoch epoch) {
        recordHeartbeatAt(broker, epoch, ports.clock().nanoTime());
    }

    @Override
    public void recordHeartbeatAt(BrokerKey broker, Epoch epoch, long atNanos) {
        heartbeats.add(new LastContact(broker, epoch, atNanos, ports.self()));
    }

    @Override
    public void registered(BrokerKey broker, Epoch epoch, long atNanos) {
        recordDelayedContact(broker, epoch, atNanos, FORWARDING_DELAY_MAX.toNanos(), ports.self());
    }

    /**
     * Records a heartbeat that may be up to {@code agoNanos} older than its arrival, and so cancels no disconnect
     * within that time.
     */
    private void recordDelayedContact(BrokerKey broker, Epoch epoch, long atNanos, long agoNanos, NodeId by) {
        heartbeats.add(new LastContact(broker, epoch, atNanos, atNanos - agoNanos, by));
    }

    @Override
    public void opened(BrokerKey broker, Epoch epoch, long connection, ChannelProbe probe) {
        channels.opened(broker, epoch, connection, probe.awareOf(ports.lag(), ports.clock()));
    }

    @Override
    public void registeredOn(BrokerIdentity broker, long connection, ChannelProbe probe) {
        channels.registeredOn(broker, connection, probe);
    }

    @Override
    public void unregisteredOn(BrokerIdentity broker, long connection) {
        channels.unregisteredOn(broker, connection);
    }

    @Override
    public boolean hasRegisteredOn(BrokerIdentity broker, long connection) {
        return channels.hasRegisteredOn(broker, connection);
    }

    @Override
    public boolean hasChannel(BrokerKey broker, Epoch epoch) {
        return channels.open(broker, epoch) > 0;
    }

    @Override
    public void closed(long connection, CloseKind kind) {
        Map<BrokerKey, Epoch> orphans = channels.closed(connection);
        if (kind == CloseKind.IGNORED || orphans.isEmpty()) {
            return;
        }
        long now = ports.clock().nanoTime();
        orphans.forEach((broker, epoch) -> heartbeats.disconnected(
                new Disconnect(broker, epoch, now, periodOf(broker), kind == CloseKind.COUNTED)));
        scheduleDisconnectFlush();
    }

    private Duration periodOf(BrokerKey broker) {
        return ports.directory()
                .find(broker)
                .flatMap(found -> ports.contacts().of(new BrokerSender(broker.name(), found.address())))
                .map(LastRequest::period)
                .orElse(Duration.ZERO);
    }

    /** Schedules one flush for all connections that close together. */
    private void scheduleDisconnectFlush() {
        if (flushScheduled.compareAndSet(false, true)) {
            owner.execute(() -> {
                flushScheduled.set(false);
                flushDisconnects();
            });
        }
    }

    /** A broker is suspect after a recent disconnect or eviction attempt, or half its lease without a heartbeat. */
    @Override
    public boolean isSuspect(BrokerKey broker, Epoch epoch, long timeoutMillis) {
        long now = ports.clock().nanoTime();
        if (heartbeats.isSuspect(broker, epoch, now)) {
            return true;
        }
        long leaseMillis = timeoutMillis > 0 ? timeoutMillis : limits.timeout().toMillis();
        return heartbeats
                .latest(broker, epoch)
                .map(contact -> contact.ageMillis(now) > leaseMillis / 2)
                .orElse(true);
    }

    @Override
    public CompletionStage<Outcome> confirm(BrokerKey broker, Epoch epoch) {
        if (!ports.leadership().current().isLeader()) {
            return CompletableFuture.completedStage(notLeader());
        }
        recordDelayedContact(broker, epoch, ports.clock().nanoTime(), FORWARDING_DELAY_MAX.toNanos(), ports.self());
        return asLeader(this::notLeader, result -> heartbeatManager.confirm(broker, epoch, result));
    }

    @Override
    public CompletionStage<Optional<Boolean>> hasProcessEnded(BrokerIdentity broker, RestartCheck check) {
        return asLeader(
                Optional::empty,
                result ->
                        heartbeatManager.hasProcessEnded(broker, check, ended -> result.complete(Optional.of(ended))));
    }

    @Override
    public CompletionStage<Boolean> removeIfDead(BrokerKey broker, Epoch epoch) {
        return asLeader(() -> false, result -> heartbeatManager.removeIfDead(broker, epoch, result::complete));
    }

    /** Lets a task complete the result on the liveness thread, if this node leads. */
    private <T> CompletionStage<T> asLeader(Supplier<T> otherwise, Consumer<CompletableFuture<T>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        owner.execute(() -> {
            Leadership leadership = ports.leadership().current();
            if (leadership.isLeader()) {
                startLeading(leadership.term());
                task.accept(result);
            } else {
                result.complete(otherwise.get());
            }
        });
        return result;
    }

    @Override
    public CompletionStage<LivenessReply> handleQuery(LivenessQuery query) {
        return responder.handleQuery(query);
    }

    @Override
    public HeartbeatReportResult handleReport(HeartbeatReport report) {
        Leadership leadership = ports.leadership().current();
        if (!leadership.isLeader()) {
            return LivenessMessages.NOT_ACCEPTED;
        }
        long now = ports.clock().nanoTime();
        if (pauses.nanosSincePause(now) < limits.tick().toNanos()) {
            // The report may have waited through the pause, so its heartbeats would seem too new. The sender retries.
            return LivenessMessages.NOT_ACCEPTED;
        }
        NodeId from = new NodeId(report.getFrom());
        heartbeats.reportedBy(from, now);
        for (HeartbeatReport.Entry heard : report.getContactsList()) {
            recordDelayedContact(
                    brokerOf(heard),
                    epochOf(heard),
                    before(now, heard.getAgeMillis()),
                    limits.reportTimeout().toNanos(),
                    from);
        }
        report.getDisconnectsList().forEach(each -> queueDisconnect(each, true, leadership.term(), now));
        report.getUncountedDisconnectsList().forEach(each -> queueDisconnect(each, false, leadership.term(), now));
        if (report.getDisconnectsCount() + report.getUncountedDisconnectsCount() > 0) {
            scheduleDisconnectFlush();
        }
        return HeartbeatReportResult.newBuilder()
                .setAccepted(true)
                .setTerm(leadership.term().number())
                .setLeaderIndex(ports.directory().at().value())
                .build();
    }

    private void queueDisconnect(HeartbeatReport.Entry entry, boolean counts, Term term, long nowNanos) {
        long atNanos = before(nowNanos, entry.getAgeMillis());
        Duration period = Duration.ofMillis(entry.getPeriodMillis());
        reportedDisconnects.add(
                new ReportedDisconnect(term, new Disconnect(brokerOf(entry), epochOf(entry), atNanos, period, counts)));
    }

    private static long before(long nowNanos, long ageMillis) {
        return nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, ageMillis));
    }

    @Override
    public BrokerLiveness describe(BrokerKey broker, Epoch epoch) {
        long now = ports.clock().nanoTime();
        Optional<LivenessSnapshot> known = Optional.ofNullable(snapshots.get(broker))
                .filter(each -> each.epoch().equals(epoch));
        Optional<LastContact> seen = heartbeats.latest(broker, epoch);
        return new BrokerLiveness(
                known.map(each -> Math.max(0, TimeUnit.NANOSECONDS.toMillis(each.deadlineNanos() - now)))
                        .orElse(-1L),
                seen.map(contact -> contact.ageMillis(now)).orElse(-1L),
                seen.map(contact -> contact.by().value()).orElse(""),
                known.map(each -> each.facts().path()).orElse(ProbePath.NONE),
                known.map(LivenessSnapshot::notes).orElse(""));
    }

    /** Whether this node leads and defers evictions because too many are due at once. Any thread. */
    public boolean selfPreservationOn() {
        return selfPreservationOn;
    }

    /** Runs every task of the liveness thread, so that none decides anything before a pause is accounted for. */
    private void run(Runnable task) {
        pauses.onRun(ports.clock().nanoTime(), this::onPause);
        task.run();
    }

    private void onPause(long gapNanos) {

        if (heartbeatManager != null) {
            suspendedNanos += gapNanos;
            heartbeatManager.postpone(gapNanos);
            ports.metrics().leasesPostponed();
            LOG.warn("event=pause millis={} leases=postponed", TimeUnit.NANOSECONDS.toMillis(gapNanos));
        }
    }

    private void tick() {
        Optional<BrokerDirectory.Snapshot> changed = refreshBrokers();
        Leadership leadership = ports.leadership().current();
        if (leadership.hasLeader()) {
            noteLeader();
        }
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

    private void noteLeader() {
        if (firstLeaderNanos == null) {
            firstLeaderNanos = ports.clock().nanoTime();
        }
    }

    /** Creates the heartbeat manager of this term, or resumes the one that exists. */
    private void startLeading(Term term) {
        if (heartbeatManager != null && heartbeatManager.term().equals(term)) {
            resume();
            return;
        }
        stopLeading();
        noteLeader();
        boolean afterStart = ports.clock().nanoTime() - firstLeaderNanos < StockTiming.LONGEST_RECONNECT.toNanos();
        heartbeatManager = new BrokerHeartbeatManager(
                term,
                ports,
                limits,
                heartbeats,
                channels,
                reachability,
                afterStart,
                this,
                owner,
                ports.clock().nanoTime());
        heartbeatManager.follow(ports.directory().take());
        fencedSinceNanos.forEach(heartbeatManager::startLeaseAtFence);
    }

    /**
     * Resumes after a leadership transfer that failed. No heartbeat was processed meanwhile, so leases are extended.
     */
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
            suspend(); // keep the state: members do not repeat in this term what they have reported
        } else {
            stopLeading();
            // Members report these again to the next leader.
            reportedDisconnects.removeIf(each -> each.term().compareTo(leadership.term()) <= 0);
        }
        ports.prober().closeUnusedFor(Duration.ZERO);
        // Without a leader the heartbeats stay buffered for the next one. A node that is elected but has not begun to
        // lead sends no report either.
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

    /** If the route view has changed since the last tick, forgets brokers that have gone and returns the new list. */
    private Optional<BrokerDirectory.Snapshot> refreshBrokers() {
        if (ports.directory().at().equals(followed)) {
            return Optional.empty();
        }
        BrokerDirectory.Snapshot snapshot = ports.directory().take();
        followed = snapshot.at();
        Map<BrokerKey, BrokerDirectory.Registered> registered = new HashMap<>();
        snapshot.brokers().forEach(each -> registered.put(each.broker(), each));
        BiPredicate<BrokerKey, Epoch> isGone = (broker, epoch) -> !epoch.beganAfter(snapshot.at())
                && !(registered.containsKey(broker)
                        && registered.get(broker).epoch().equals(epoch));
        heartbeats.forget(isGone);
        channels.forget(isGone);
        reachability.follow(registered, ports.clock().nanoTime());
        fencedSinceNanos.keySet().removeIf(each -> !each.equals(registered.get(each.broker())));
        snapshot.brokers().stream()
                .filter(each -> each.fence() == FenceCause.MERELY_SILENT)
                .forEach(
                        each -> fencedSinceNanos.putIfAbsent(each, ports.clock().nanoTime()));
        return Optional.of(snapshot);
    }

    /** Passes disconnects to the heartbeat manager on the leader, and reports them at once on a follower. */
    private void flushDisconnects() {
        Leadership leadership = ports.leadership().current();
        List<Disconnect> own = heartbeats.unreported(leadership.term());
        if (leadership.isLeader()) {
            startLeading(leadership.term()); // an earlier term's manager would lose the disconnects
            own.forEach(heartbeatManager::onDisconnect);
            heartbeats.onReported(own, leadership.term());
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
        List<Disconnect> gone = heartbeats.unreported(term);
        List<LastContact> drained = heartbeats.drain();
        drained.forEach(contact -> reachability.onContact(contact, false, now));
        boolean handedOver = false;
        try {
            ports.forwarder()
                    .report(leader, reportOf(drained, gone, now), limits.reportTimeout())
                    .whenComplete((reply, fault) -> {
                        if (fault != null) {
                            LOG.error(
                                    "sending a heartbeat report failed with an unexpected exception; it will be sent again",
                                    fault);
                        }
                        reported(drained, gone, term, fault == null ? reply : LivenessMessages.NOT_ACCEPTED);
                    });
            handedOver = true;
        } finally {
            if (!handedOver) {
                // Otherwise this node would never report again.
                reported(drained, gone, term, LivenessMessages.NOT_ACCEPTED);
            }
        }
    }

    private HeartbeatReport reportOf(List<LastContact> contacts, List<Disconnect> disconnects, long nowNanos) {
        HeartbeatReport.Builder report =
                HeartbeatReport.newBuilder().setFrom(ports.self().value());
        for (LastContact each : contacts) {
            report.addContacts(LivenessMessages.entry(each.broker(), each.epoch(), each.ageMillis(nowNanos)));
        }
        for (Disconnect each : disconnects) {
            long ageMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - each.atNanos());
            HeartbeatReport.Entry.Builder entry = LivenessMessages.entry(each.broker(), each.epoch(), ageMillis)
                    .setPeriodMillis(each.period().toMillis());
            if (each.counts()) {
                report.addDisconnects(entry);
            } else {
                report.addUncountedDisconnects(entry);
            }
        }
        return report.build();
    }

    /** @param term the term that this node follows; a deposed leader may still respond with an older one */
    private void reported(List<LastContact> drained, List<Disconnect> gone, Term term, HeartbeatReportResult reply) {
        if (reply.getAccepted()) {
            heartbeats.onReported(gone, new Term(reply.getTerm()));
        } else {
            drained.forEach(heartbeats::add);
            ports.metrics().reportFailed();
        }
        reporting.set(false);
        if (reply.getAccepted()
                && reply.getTerm() >= term.number()
                && !heartbeats.unreported(term).isEmpty()) {
            scheduleDisconnectFlush(); // more disconnects occurred while this report was in flight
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
