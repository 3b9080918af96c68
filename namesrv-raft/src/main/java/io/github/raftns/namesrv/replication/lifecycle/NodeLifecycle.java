package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a node from whatever its data directory holds to a running member of its cluster, and keeps it one. It works in
 * rounds, one at a time: ask all known nodes, then take the one step that the answers call for. The first round comes
 * before the runtime starts, so a directory that the cluster has left behind learns of that before it votes.
 *
 * <p>Rounds run on the thread of {@code timers}, under this object's lock. The public methods may be called on any
 * thread, and only {@link #close} waits for a round.
 */
public final class NodeLifecycle implements PeerCallHandler, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);
    static final Duration INTERVAL = Duration.ofMillis(500);
    /** The pause between rounds while something is changing. */
    private static final Duration SHORT_INTERVAL = Duration.ofMillis(30);

    private static final int CALLS_QUEUED_MAX = 64;

    /**
     * Holds the dependencies of the lifecycle.
     *
     * @param timers a thread that may be blocked for as long as it takes to load or copy the state
     * @param ids gives random ids for histories and clusters
     */
    public record Ports(
            NodeStorage storage,
            BackupSource backups,
            PeerCalls calls,
            NodeHost host,
            Timers timers,
            MonotonicClock clock,
            Supplier<UUID> ids) {}

    private final LifecycleSettings settings;
    private final Ports ports;
    private final RoundScheduler rounds;
    private final IdleRounds idle;
    private final ReportCollector collector;
    private final FoundingRules founding;
    private final LifecycleRules rules;
    private final ElectionCheck elections;
    private final PeerLinks links;
    private final AdminCommands commands;
    private final BlockingQueue<AdminCommands.Call> queuedCalls = new ArrayBlockingQueue<>(CALLS_QUEUED_MAX);
    private volatile Optional<Running> running = Optional.empty();
    private volatile Optional<NodeReport> report = Optional.empty();
    private volatile LifecycleStatus status = LifecycleStatus.busy("checking the data directory");
    private volatile boolean heardOfFinalizing;
    private volatile boolean closed;
    private Optional<LostFiles> lostFiles = Optional.empty(); // present while a runtime without its files runs
    private boolean inspected;
    private long digestIndex; // the previous round's applied index, which the other nodes have most likely reached

    private record Running(RaftRuntime runtime, MembershipReconciler reconciler, DigestCheck digests) {}

    public NodeLifecycle(LifecycleSettings settings, Ports ports) {
        this.settings = settings;
        this.ports = ports;
        this.rounds =
                new RoundScheduler(ports.timers(), INTERVAL, SHORT_INTERVAL, woken -> guarded(() -> beginRound(woken)));
        this.idle = new IdleRounds(ports.clock());
        this.collector = new ReportCollector(settings, ports.calls());
        this.founding = new FoundingRules(
                settings, ports.backups(), ports.ids(), ports.clock(), ports.calls()::hasFailedHandshakes);
        this.rules = new LifecycleRules(founding);
        this.elections = new ElectionCheck(settings.electionTimeout(), ports.clock());
        this.links = new PeerLinks(settings.electionTimeout(), ports.clock());
        this.commands =
                new AdminCommands(settings, ports.calls(), ports.ids(), () -> lostFiles.flatMap(LostFiles::save));
    }

    /** Begins the first inspection of the directory before {@link #start}, which then does not repeat it. */
    public void inspectAhead() {
        ports.timers().after(Duration.ZERO, () -> guarded(this::inspect));
    }

    /** Returns at once; the directory is inspected on the lifecycle's thread. */
    public void start() {
        ports.timers()
                .after(
                        Duration.ZERO,
                        () -> guarded(() -> {
                            if (!inspected) {
                                inspect();
                            }
                            beginRound(true);
                        }));
    }

    public LifecycleStatus status() {
        return status;
    }

    /**
     * Returns the members in the newest membership that this node has or has been told of, whether they have joined or
     * not.
     */
    public List<Member> knownMembers() {
        return Stream.concat(report.stream(), collector.last().stream().flatMap(reports -> reports.others().stream()))
                .map(NodeReport::membership)
                .max(Comparator.comparingLong(Membership::revision))
                .orElse(Membership.NONE)
                .members()
                .stream()
                .map(ClusterMember::addresses)
                .toList();
    }

    /**
     * Returns the state of the upgrade. It stays finalized once any node has reported that, because a node that heals
     * goes through the older state of a snapshot.
     */
    public UpgradeState upgradeState() {
        Optional<Membership> own = report.map(NodeReport::membership);
        if (heardOfFinalizing || own.filter(Membership::requiresTls).isPresent()) {
            return UpgradeState.FINALIZED;
        }
        return own.map(known -> known.members().size() > 1 ? UpgradeState.UNFINALIZED : UpgradeState.WITHOUT_PEERS)
                .orElse(UpgradeState.UNKNOWN);
    }

    /** Asks for the next round soon, because the leader or the membership has changed. */
    public void wake() {
        rounds.wake();
    }

    /** Carries out a membership, recovery or upgrade command of an authorized operator. */
    public CompletionStage<AdminReply> administer(AdminRequest request) {
        return enqueue(request, true);
    }

    @Override
    public CompletionStage<AdminReply> administerHere(AdminRequest request) {
        return enqueue(request, false);
    }

    private CompletionStage<AdminReply> enqueue(AdminRequest request, boolean mayForward) {
        if (collector.whyCopy().isPresent()) { // a copy must not forward commands to the original cluster
            return AdminReplies.now(AdminResult.REFUSED, collector.whyCopy().get());
        }
        AdminCommands.Call call = new AdminCommands.Call(request, mayForward, new CompletableFuture<>());
        // Forward the command without waiting for a round here. The leader runs a round of its own, and each round
        // takes a whole timeout while some node hangs.
        if (!closed
                && collector
                        .last()
                        .filter(reports -> commands.forwardToLeader(call, reports))
                        .isPresent()) {
            return call.reply();
        }
        if (closed || !queuedCalls.offer(call)) {
            return AdminReplies.now(
                    AdminResult.UNAVAILABLE, "node " + settings.self().id() + " is stopping or busy");
        }
        wake();
        return call.reply();
    }

    @Override
    public Optional<HelloReply> hello(Hello hello) {
        return report.map(own -> {
            links.onHello(hello.sender().id());
            if (collector.onHello(own, hello.sender())) {
                wake();
            }
            // A runtime that started after this report was made must not answer for the history that the report names.
            Optional<StateDigest> digest = running.filter(now -> own.raft().isPresent())
                    .flatMap(now -> now.runtime().digestAt(hello.digestIndex()));
            return new HelloReply(own, digest);
        });
    }

    /** Ends the rounds, and waits for the one in progress. A running runtime is left to its host to stop. */
    @Override
    public void close() {
        closed = true;
        synchronized (this) {
            report = Optional.empty();
        }
    }

    private interface Work {
        void run() throws CannotRun;
    }

    @SuppressWarnings("IllegalCatch") // top of the lifecycle's thread: a step that failed halfway ends the node
    private synchronized void guarded(Work work) {
        if (closed) {
            return;
        }
        try {
            work.run();
        } catch (CannotRun refused) {
            closed = true;
            ports.host().refuse(refused);
        } catch (RuntimeException | Error failure) {
            closed = true;
            ports.host().fail(failure);
        }
    }

    private void beginRound(boolean woken) {
        List<AdminCommands.Call> calls = new ArrayList<>();
        queuedCalls.drainTo(calls);
        NodeReport own = publishReport();
        if (!woken && calls.isEmpty() && idle.maySkip(own)) {
            rounds.ended();
            return;
        }
        idle.begun();
        Hello hello = new Hello(own, digestIndex);
        digestIndex = own.raft().map(RaftStatus::appliedIndex).orElse(0L);
        collector
                .ask(hello)
                .thenAccept(replies ->
                        ports.timers().after(Duration.ZERO, () -> guarded(() -> endRound(hello, replies, calls))));
    }

    private void endRound(Hello hello, Map<HostPort, HelloReply> replies, List<AdminCommands.Call> calls)
            throws CannotRun {
        StorageState storage = storage();
        if (storage instanceof StorageState.Lost lost) {
            keepState(lost.why());
        }
        MemberReports reports = collector.conclude(publishReport(), replies);
        if (reports.all().map(NodeReport::membership).anyMatch(Membership::requiresTls)) {
            heardOfFinalizing = true;
        }
        ports.storage().rememberHeldByPeers(RollbackRules.heldByPeers(reports));
        Optional<String> diverged = running.flatMap(now -> now.digests()
                .compare(
                        reports.self(),
                        hello.digestIndex(),
                        now.runtime().digestAt(hello.digestIndex()),
                        replies.values().stream()
                                .filter(reply -> reports.others().contains(reply.report()))
                                .toList()));
        Optional<Founding> recovery = Optional.empty();
        for (AdminCommands.Call call : calls) {
            Optional<Founding> ordered = commands.execute(
                    call,
                    reports,
                    running.map(Running::runtime)
                            .filter(runtime -> reports.self().raft().isPresent()));
            recovery = recovery.or(() -> ordered);
        }
        if (collector.whyCopy().isPresent()) {
            take(new Step.Wait(collector.whyCopy().get()), reports);
        } else if (lostFiles.isPresent()) {
            takeWithLostFiles(recovery.isPresent() ? new Step.Found(recovery.get()) : rules.next(reports), reports);
        } else if (storage instanceof StorageState.Lost lost) {
            take(new Step.MarkDamaged(lost.why()), reports);
        } else if (recovery.isPresent()) {
            take(new Step.Found(recovery.get()), reports);
        } else if (diverged.isPresent()) {
            take(new Step.MarkDamaged(diverged.get()), reports);
        } else if (storage instanceof StorageState.NeedsRestart restart) {
            LOG.info("event=restarting node={} reason=\"{}\"", settings.self().id(), quotable(restart.why()));
            stopRuntime();
        } else {
            Step next = rules.next(reports);
            boolean writes = next instanceof Step.Join || next instanceof Step.RenewIncarnation;
            take(writes && storage instanceof StorageState.Unwritable ? new Step.Run() : next, reports);
        }
        NodeReport now = publishReport();
        if (ReportCollector.differ(hello.sender(), now)) {
            wake();
        }
        idle.ended(reports, !status.alarms().isEmpty() || links.isHelloOverdue());
        rounds.ended();
    }

    /** Keeps serving and saves the state of a runtime that has lost files, unless its digest differs from a peer's. */
    private void keepState(String damage) {
        Running now = running.orElseThrow();
        if (lostFiles.isEmpty() && now.digests().alarms().isEmpty()) {
            logDamage(damage);
            lostFiles = Optional.of(new LostFiles(now.runtime(), damage, ports.clock()));
        }
        lostFiles.ifPresent(LostFiles::saveIfDue);
    }

    private void takeWithLostFiles(Step forDamaged, MemberReports reports) throws CannotRun {
        Step step = lostFiles.orElseThrow().adjust(forDamaged, reports);
        if (step instanceof Step.Wait wait) {
            answerLookupsOnly(wait.why(), reports);
        } else {
            take(step, reports);
        }
    }

    private void answerLookupsOnly(String why, MemberReports reports) {
        publish(LifecycleStatus.waiting(why, reports));
        running.orElseThrow().runtime().update(status);
    }

    private void take(Step step, MemberReports reports) throws CannotRun {
        if (step instanceof Step.Run) {
            run(reports);
            return;
        }
        if (step instanceof Step.MarkDamaged mark) {
            markDamaged(mark.why());
            return;
        }
        stopRuntime();
        if (step instanceof Step.Wait wait) {
            publish(LifecycleStatus.waiting(wait.why(), reports));
        } else if (step instanceof Step.StorePromise store) {
            ports.storage().promise(store.promise());
        } else if (step instanceof Step.Found found) {
            found(found.founding());
        } else if (step instanceof Step.Join join) {
            History history = join.member().disk().history().orElseThrow();
            LOG.info(
                    "event=joining node={} history={} reason=\"{}\"",
                    settings.self().id(),
                    history.id(),
                    quotable(join.why()));
            ports.storage().join(join.member().clusterId().orElseThrow(), history);
        } else if (step instanceof Step.RenewIncarnation) {
            LOG.info("event=promoting node={}", settings.self().id());
            ports.storage().renewIncarnation();
        } else if (step instanceof Step.Refuse refuse) {
            if (reports.self().is(DiskState.Condition.INTACT)) {
                ports.storage().forgetLeaderContact();
            }
            throw refuse.wasRemoved() ? new CannotRun.Removed(refuse.why()) : new CannotRun(refuse.why());
        }
    }

    /** Marks the directory as damaged before it stops the runtime, so that a crash during the stop keeps the mark. */
    private void markDamaged(String why) {
        ports.storage().markDamaged(why);
        if (running.isPresent()) {
            stopRuntime();
        } else {
            inspect();
        }
    }

    private StorageState storage() {
        return running.map(now -> now.runtime().storage()).orElseGet(StorageState.Writable::new);
    }

    private void found(Founding next) {
        status = LifecycleStatus.busy("founding history " + next.history().id());
        LOG.info(
                "event=founding node={} history={} source={}",
                settings.self().id(),
                next.history().id(),
                next.source().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        ports.storage().found(next);
    }

    private void run(MemberReports reports) throws CannotRun {
        if (running.isEmpty()) {
            status = LifecycleStatus.busy("loading the state");
            RaftRuntime runtime = ports.host().start(ports.storage().state());
            running = Optional.of(new Running(
                    runtime,
                    new MembershipReconciler(runtime, settings.electionTimeout(), ports.clock(), this::wake),
                    new DigestCheck()));
        }
        Running now = running.orElseThrow();
        if (storage() instanceof StorageState.Unwritable unwritable) {
            answerLookupsOnly(unwritable.why(), reports);
            return;
        }
        History history = reports.self().disk().history().orElseThrow();
        Map<Peer, Member> peers = new LinkedHashMap<>();
        reports.others().stream()
                .filter(other -> other.isIn(history) && !RollbackRules.isRolledBack(other, reports.self()))
                .forEach(other -> other.peer().ifPresent(peer -> peers.put(peer, other.node())));
        now.runtime().announce(peers);
        if (reports.self().raft().isPresent()) { // only a round that began with the runtime running may let it serve
            now.reconciler().reconcile(reports);
            links.update(reports);
            links.successor(reports).ifPresent(now.runtime()::transferLeadership);
            if (elections.mustStand(reports)) {
                LOG.info(
                        "event=election-without-pre-vote node={}",
                        settings.self().id());
                now.runtime().standForElection();
            }
            publish(LifecycleStatus.running(
                    reports, settings.listed(), now.digests().alarms(), links.warning(reports.self())));
            now.runtime().update(status);
        }
    }

    private void stopRuntime() {
        if (running.isEmpty()) {
            return;
        }
        RaftRuntime runtime = running.get().runtime();
        running = Optional.empty();
        lostFiles = Optional.empty();
        digestIndex = 0;
        status = LifecycleStatus.busy("restarting the Raft node");
        // Keep answering: a recovery that took this node for lost meanwhile could choose a second source.
        report = report.map(last -> last.stopped(ports.storage().state(), status.waitingFor()));
        runtime.stop();
        inspect();
    }

    private void inspect() {
        ports.storage().inspect();
        inspected = true;
        DiskState disk = ports.storage().state();
        if (disk.condition() == DiskState.Condition.DAMAGED) {
            logDamage(disk.damage());
        }
    }

    private void logDamage(String damage) {
        LOG.error("event=damaged node={} reason=\"{}\"", settings.self().id(), quotable(damage));
    }

    private NodeReport publishReport() {
        DiskState disk = ports.storage().state();
        NodeReport own = new NodeReport(
                disk.clusterId().or(settings::clusterId),
                settings.self(),
                settings.version(),
                settings.build(),
                settings.supportedLevel(),
                settings.listed().stream().map(Member::id).sorted().toList(),
                disk.condition() == DiskState.Condition.EMPTY ? founding.backupChecksum() : Optional.empty(),
                disk,
                running.filter(now -> lostFiles.isEmpty())
                        .map(now -> now.runtime().status()),
                status.waitingFor(),
                ports.storage().heldByPeers());
        report = Optional.of(storage() instanceof StorageState.Writable ? own : own.stopped(disk, status.waitingFor()));
        return report.orElseThrow();
    }

    /** Sets the status, and logs each reason, alarm and warning when it first appears. */
    private void publish(LifecycleStatus next) {
        NodeId id = settings.self().id();
        if (!next.isActiveMember() && !next.waitingFor().equals(status.waitingFor())) {
            LOG.info("event=waiting node={} reason=\"{}\"", id, quotable(next.waitingFor()));
        }
        next.alarms().stream()
                .filter(alarm -> !status.alarms().contains(alarm))
                .forEach(alarm -> LOG.error("event=alarm node={} reason=\"{}\"", id, quotable(alarm)));
        next.warnings().stream()
                .filter(warning -> !status.warnings().contains(warning))
                .forEach(warning -> LOG.warn("event=membership-warning node={} reason=\"{}\"", id, quotable(warning)));
        if (!next.unreachable().equals(status.unreachable())) {
            next.unreachable().ifPresent(why -> LOG.warn("event=unreachable node={} reason=\"{}\"", id, quotable(why)));
        }
        status = next;
    }

    /** A log event puts its reason in double quotes, so the text must not hold any. */
    private static String quotable(String text) {
        return text.replace('"', '\'');
    }

    /** Starts runtimes for the lifecycle, and ends the node when the lifecycle cannot go on. */
    public interface NodeHost {
        /** Starts a runtime on the intact directory. Blocks while the state is loaded. */
        RaftRuntime start(DiskState disk) throws CannotRun;

        /** Ends the node for a reason that only the operator can remove. */
        void refuse(CannotRun reason);

        /** Ends the node after a failure that a restart may mend. */
        void fail(Throwable cause);
    }
}
