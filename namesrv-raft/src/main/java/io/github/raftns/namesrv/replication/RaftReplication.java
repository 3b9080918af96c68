package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.metrics.LatencyHistogram;
import io.github.raftns.namesrv.metrics.WatchedSection;
import io.github.raftns.namesrv.replication.apply.AppliedIndexes;
import io.github.raftns.namesrv.replication.apply.ApplyLoop;
import io.github.raftns.namesrv.replication.apply.ApplyPublisher;
import io.github.raftns.namesrv.replication.apply.DigestHistory;
import io.github.raftns.namesrv.replication.apply.FaultReporter;
import io.github.raftns.namesrv.replication.apply.HistoryCheck;
import io.github.raftns.namesrv.replication.apply.LeadershipEvents;
import io.github.raftns.namesrv.replication.apply.ReplicatedState;
import io.github.raftns.namesrv.replication.apply.Snapshots;
import io.github.raftns.namesrv.replication.apply.Snapshots.TakenSnapshot;
import io.github.raftns.namesrv.replication.apply.StateListener;
import io.github.raftns.namesrv.replication.apply.WatchedApply;
import io.github.raftns.namesrv.replication.apply.WatchedStores;
import io.github.raftns.namesrv.replication.config.PeerAddresses;
import io.github.raftns.namesrv.replication.config.PeerIds;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.replication.peer.AppendListener;
import io.github.raftns.namesrv.replication.peer.LeaderContact;
import io.github.raftns.namesrv.replication.peer.PeerForwarder;
import io.github.raftns.namesrv.replication.peer.PeerNetwork;
import io.github.raftns.namesrv.replication.peer.PeerNodeOptions;
import io.github.raftns.namesrv.replication.peer.PeerSender;
import io.github.raftns.namesrv.replication.peer.StandbyConnections;
import io.github.raftns.namesrv.replication.peer.ThreadPools;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.machine.StateFault;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.store.KeyValueStore;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.StoreOpener;
import io.github.raftns.store.StoreSnapshot;
import io.github.raftns.store.checkpoint.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles, starts and stops this node's member of the Raft group. Its proposer, read barrier and forwarder exist from
 * construction, and reject everything until {@link #start} has returned. {@link #close} transfers the leadership and
 * releases all resources. The node starts and closes it once; any thread may use the rest.
 */
public final class RaftReplication implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftReplication.class);
    private static final long DRAIN_SECONDS = 5;
    /** How many election timeouts a read barrier may take. Without a leader it fails at once. */
    private static final int CATCH_UP_TIMEOUTS = 30;

    /** The pause between attempts to catch up, which is about the time from a leader's election to its first commit. */
    private static final Duration CATCH_UP_POLL = Duration.ofMillis(20);

    private final ReplicationConfig config;

    private final StoreOpener stores;
    private final PeerNetwork network;
    private final LeadershipWatch watch;
    private final MonotonicClock clock;
    private final Timers timers;
    private final ExecutorService completion = ThreadPools.completing("replication-completion");
    private final ExecutorService snapshotWorker = ThreadPools.bounded("snapshot", 1, 1);
    private final ExecutorService stallWorker = ThreadPools.bounded("leader-stall", 1, 1);
    private final ExecutorService commitWorker = ThreadPools.completing("commit-notifier");
    private final FaultReporter faults = new FaultReporter();
    private final DigestHistory digests = new DigestHistory();
    private final WatchedWork work = WatchedWork.begin();
    private final LatencyHistogram commitDurations = new LatencyHistogram();
    private final LatencyHistogram fsyncDurations = new LatencyHistogram();
    private final AppendTimes appendTimes;
    private final WatchedStorages storages;
    private final NodeImpl node;
    private final RaftMetrics raftMetrics;
    private final LiveNode live;
    private final AppliedIndexes indexes;
    private final CommitNotifier commits;
    private final Supplier<Membership> membership;
    private final LogProposer proposer;
    private final Proposer timedProposer;
    private final RaftReadBarrier barrier;
    private final LeaderContact contact;
    private final PeerForwarder forwarder;
    private final PeerSender sender;
    private final RaftGroup group;
    private final PeerAddresses addresses = new PeerAddresses();
    private final LeadershipEvents leadership;
    private volatile Supplier<StoreSnapshot> snapshotsOfState; // null until it is opened
    private volatile Supplier<TakenSnapshot> takenSnapshot = () -> TakenSnapshot.NONE;
    private volatile LongSupplier appliedBytes = () -> 0;
    private volatile boolean closing;
    private final Deque<Runnable> toClose = new ArrayDeque<>(); // owned by the thread that starts and closes

    public RaftReplication(
            ReplicationConfig config,
            Supplier<Membership> membership,
            StoreOpener stores,
            LeadershipWatch watch,
            MonotonicClock clock,
            Timers timers,
            PeerNetwork network) {
        this.config = config;

        this.stores = new WatchedStores(stores, work.stateWrites());
        this.network = network;
        this.watch = watch;
        this.clock = clock;
        this.timers = timers;
        this.node = new NodeImpl(config.group(), PeerIds.of(config.peer()));
        this.appendTimes = new AppendTimes(clock);
        this.storages = new WatchedStorages(work.logWrites(), fsyncDurations, appendTimes, newElectionTimers(), clock);
        this.raftMetrics = new RaftMetrics(node);
        this.live = new LiveNode(node);
        this.indexes = new AppliedIndexes(completion, timers, config.limits().waitersMax());
        this.commits = new CommitNotifier(indexes::applied, commitWorker);
        this.membership = membership;
        this.proposer = new LogProposer(live, config, membership, timers, completion, this::leaderHint);
        this.timedProposer = new TimedProposer(proposer, commitDurations, clock);
        this.barrier = new RaftReadBarrier(live, indexes, completion, timers);
        this.contact = new LeaderContact(
                clock,
                this::isActiveLeader,
                indexes::applied,
                config.timing().electionTimeout().multipliedBy(2));
        this.sender = network.newSender(config.timing().connectTimeout());
        toClose.push(sender::close);
        toClose.push(this::stopCompletion);
        List.of(commitWorker, snapshotWorker, stallWorker).forEach(worker -> toClose.push(worker::shutdown));
        this.forwarder = new PeerForwarder(sender, config, completion, contact);
        this.group = new RaftGroup(node, live, raftMetrics, timers, completion);
        this.leadership = new LeadershipEvents(watch, addresses, config.self());
    }

    private ElectionTimers newElectionTimers() {
        ElectionTimers elections =
                new ElectionTimers(extraTimeout -> JRaftFields.restartElectionTimers(node, extraTimeout), clock);
        watch.onChange(changed -> changed.leader().ifPresent(leader -> elections.leaderKnown()));
        return elections;
    }

    /**
     * Opens the state and joins the group. The listener's {@code reset} comes before anything else.
     *
     * @param leaderApi handles the writes and heartbeat reports that followers send to the leader
     * @param queryHandler answers the leader's liveness queries
     * @throws ReplicationNotStarted with the reason; nothing is left running then
     */
    public void start(
            StateListener listener,
            LeaderApi leaderApi,
            LivenessQueryHandler queryHandler,
            FailoverPeers.Handler failover)
            throws ReplicationNotStarted {
        boolean started = false;
        try {
            begin(listener, leaderApi, queryHandler, failover);
            started = true;
        } catch (IOException | StoreFault | StateFault | IllegalStateException failure) {
            throw new ReplicationNotStarted(
                    "node " + config.self().id() + " cannot start: " + failure.getMessage(), failure);
        } finally {
            if (!started) {
                closeAll();
            }
        }
        faults.setListener(listener);
    }

    /** Passes the stored state to the listener, in place of {@link #start}. It writes nothing and runs no Raft. */
    public void startReadOnly(StateListener listener) {
        KeyValueStore store = stores.openReadOnly(StateDirectory.currentGeneration(config.stateDirectory()));
        toClose.push(store::close);
        snapshotsOfState = store::snapshot;
        AppliedPoint point = StateRows.appliedPoint(store);
        new ApplyPublisher(listener, digests, indexes, () -> {}, completion).reset(point, store);
    }

    /** Makes sure after a fault that this member neither votes nor acknowledges again. Its state stays readable. */
    public void halt(String reason) {
        live.call(open -> node.onError(new RaftException(ErrorType.ERROR_TYPE_LOG, RaftError.EIO, "%s", reason)));
        live.close();
    }

    /** Returns whether the directory lacks an entry or a vote that this member has saved. Call {@link #halt} first. */
    public boolean directoryLacksWrites() {
        return storages.lacksWrites();
    }

    private void begin(
            StateListener listener,
            LeaderApi leaderApi,
            LivenessQueryHandler queryHandler,
            FailoverPeers.Handler failover)
            throws IOException, ReplicationNotStarted {
        Files.createDirectories(config.logDirectory());
        Files.createDirectories(config.metaDirectory());
        Files.createDirectories(config.snapshotDirectory());
        ReplicatedState state = ReplicatedState.open(config.stateDirectory(), stores);
        snapshotsOfState = state::snapshot;
        toClose.push(state::close);
        HistoryCheck history = new HistoryCheck(state.applied());
        ApplyPublisher publisher = new ApplyPublisher(listener, digests, indexes, commits::batchApplied, completion);
        try (StoreSnapshot rows = state.snapshot()) {
            publisher.reset(state.applied(), rows);
        }
        Snapshots snapshots = new Snapshots(state, history, snapshotWorker, clock);
        takenSnapshot = snapshots::taken;
        ApplyLoop loop = new ApplyLoop(
                state,
                history,
                snapshots,
                publisher,
                leadership,
                faults,
                config.limits(),
                config.supportedLevel(),
                work.applying());
        appliedBytes = loop::appliedBytes;
        toClose.push(snapshotWorker::shutdown);
        startNode(loop, leaderApi, queryHandler, failover);
        SnapshotTrigger replay = new SnapshotTrigger(
                indexes::applied,
                loop::appliedBytes,
                snapshots::latest,
                // A node that healed from a snapshot of before finalizing could accept plain peers.
                () -> membership.get().requiresTls() && snapshots.isLatestFromBeforeTls(),
                this::snapshotNow,
                config.limits().replayEntriesMax());
        toClose.push(replay.watch(timers)::cancel);
    }

    private void startNode(
            ApplyLoop loop, LeaderApi leaderApi, LivenessQueryHandler queryHandler, FailoverPeers.Handler failover)
            throws ReplicationNotStarted {
        PeerNodeOptions options = NodeOptionsWriter.write(
                config,
                new WatchedApply(loop, work.applying()),
                network.newRaftClient(addresses, new AppendEvents(commits, appendTimes)));
        options.setServiceFactory(storages);

        NodeManager.getInstance().addAddress(PeerIds.endpointOf(config.peer()));
        toClose.push(() -> NodeManager.getInstance().removeAddress(PeerIds.endpointOf(config.peer())));
        toClose.push(this::stopNode);
        toClose.push(network::detach);
        if (!node.init(options)) {
            FaultReporter.Fault fault =
                    faults.first().orElse(new FaultReporter.Fault("JRaft has logged the reason", null));
            throw new ReplicationNotStarted(
                    "node " + config.self().id() + " cannot start: " + fault.reason(), fault.cause());
        }
        loop.onRaftStarted();
        JRaftThreads.start(node);
        if (!group.configuration().voters().contains(config.peer())
                && group.configuration().voters().size() == 1) {
            JRaftFields.forgetCommitIndex(node);
        }
        network.attach(config.historyId(), leaderApi, queryHandler, failover);
        live.open();
        toClose.push(live::close);
        watchForStalls();
        keepConnections();
        watch.onChange(changed -> confirmLeadership());
        Duration timeout = config.timing().electionTimeout();
        toClose.push(timers.every(timeout.dividedBy(2), () -> {
            confirmLeadership();
            leadership.leaderSilent(JRaftFields.millisSinceLeaderCalled(node) > timeout.toMillis());
        })::cancel);
        LOG.info(
                "node {} is in group {} at {}",
                config.self().id(),
                config.group(),
                config.self().raft());
    }

    private void keepConnections() {
        ExecutorService worker = ThreadPools.bounded("standby-connections", 1, 1);
        StandbyConnections standby = new StandbyConnections(this::expectedPeers, this::dial, worker);
        toClose.push(worker::shutdownNow);
        toClose.push(standby.keep(timers, config.timing().electionTimeout(), this::leaderSilentMillis)::cancel);
    }

    private long leaderSilentMillis() {
        if (watch.current().isLeader()) {
            return 0;
        }
        return watch.current().hasLeader() ? JRaftFields.millisSinceLeaderCalled(node) : Long.MAX_VALUE;
    }

    private List<Endpoint> expectedPeers() {
        return Stream.concat(group.configuration().voters().stream(), addresses.answering().stream())
                .distinct()
                .map(PeerIds::endpointOf)
                .toList();
    }

    /** Begins to connect both JRaft's client and the forwarder's. */
    private void dial(Endpoint peer) {
        addresses.locate(peer).ifPresent(sender::isConnected);
        node.getRpcService().checkConnection(peer, true);
    }

    /** Records the current addresses of these peers and dials them. Raft cannot reach a peer until it is announced. */
    public void announce(Map<Peer, Member> peers) {
        addresses.announce(peers);
        peers.keySet().forEach(peer -> dial(PeerIds.endpointOf(peer)));
        leadership.refresh(group.configuration().learners().contains(config.peer()));
    }

    public PeerAddresses addresses() {
        return addresses;
    }

    /** Returns the group's configuration and leadership; usable between start and close. */
    public RaftGroup group() {
        return group;
    }

    /** Returns a handle on the present state, which the caller must close; usable between start and close. */
    public StoreSnapshot stateSnapshot() {
        return snapshotsOfState.get();
    }

    /** Returns whether this node leads and a quorum has recently confirmed that. */
    public boolean isConfirmedLeader() {
        return isActiveLeader() && contact.ageMillis().orElse(-1) == 0;
    }

    private void watchForStalls() {
        LeaderStall stall = new LeaderStall(
                live,
                lasted -> group.transferLeadershipToOneOf(
                        (voters, quorum) -> appendTimes.successors(voters, quorum, lasted)),
                proposer::inFlight,
                List.of(work.logWrites(), work.applying()),
                faults,
                clock,
                stallWorker,
                config.timing().stallTimeout());
        Timers.Timer polling = stall.watch(timers);
        toClose.push(stallWorker::shutdown);
        toClose.push(polling::cancel);
    }

    public Proposer proposer() {
        return timedProposer;
    }

    public ReadBarrier barrier() {
        return barrier;
    }

    public FailoverPeers failoverPeers() {
        return forwarder;
    }

    public Forwarder forwarder() {
        return forwarder;
    }

    public LeaderContact leaderContact() {
        return contact;
    }

    public DigestHistory digests() {
        return digests;
    }

    /** Returns the work that the watchdog checks for stalls. */
    public WatchedWork work() {
        return work;
    }

    public RaftMetrics raftMetrics() {
        return raftMetrics;
    }

    /** Returns the times from a proposal on this node to its outcome. */
    public LatencyHistogram commitDurations() {
        return commitDurations;
    }

    /** Returns the times that it took to write a batch of entries to the log and sync it. */
    public LatencyHistogram fsyncDurations() {
        return fsyncDurations;
    }

    /**
     * Completes once a ReadIndex has succeeded after this call, so that the node may serve. It retries until then, and
     * fails only when the node is closed.
     */
    public CompletionStage<Void> caughtUp() {
        CompletableFuture<Void> caught = new CompletableFuture<>();
        pollCaughtUp(caught);
        return caught;
    }

    private boolean isActiveLeader() {
        return live.isLeader() && watch.current().isLeader();
    }

    /**
     * Confirms with a ReadIndex that this node still leads. After a pause, a leader may have a successor that it does
     * not know of.
     */
    private void confirmLeadership() {
        if (!isActiveLeader()) {
            return;
        }
        long asked = contact.now();
        // A ReadIndex completes only when all committed entries are applied. With a full proposal window that is slow
        // even on a healthy leader, so the timeout is long.
        barrier.await(ReadPolicy.LINEARIZABLE, config.timing().electionTimeout().multipliedBy(CATCH_UP_TIMEOUTS))
                .whenComplete((none, notNow) -> {
                    if (notNow == null) {
                        contact.confirmed(asked);
                    }
                });
    }

    private void pollCaughtUp(CompletableFuture<Void> caught) {
        Duration electionTimeout = config.timing().electionTimeout();
        long asked = contact.now();
        // The timeout is long. With a short one, a node that lags far behind would ask for a newer index each time, and
        // might never catch up.
        barrier.await(ReadPolicy.LINEARIZABLE, electionTimeout.multipliedBy(CATCH_UP_TIMEOUTS))
                .whenComplete((none, notYet) -> {
                    if (notYet == null) {
                        contact.confirmed(asked);
                        caught.complete(null);
                    } else if (closing) {
                        caught.completeExceptionally(notYet);
                    } else {
                        timers.after(CATCH_UP_POLL, () -> pollCaughtUp(caught));
                    }
                });
    }

    /** Takes a snapshot now, and truncates the log up to the previous one. Fails with {@link SnapshotNotTaken}. */
    public CompletionStage<Void> snapshotNow() {
        CompletableFuture<Void> taken = new CompletableFuture<>();
        Closure done = status -> completion.execute(() -> {
            if (status.isOk()) {
                taken.complete(null);
            } else {
                taken.completeExceptionally(new SnapshotNotTaken(status.getErrorMsg()));
            }
        });
        if (!live.call(open -> open.snapshot(done))) {
            taken.completeExceptionally(new SnapshotNotTaken("the node is closed"));
        }
        return taken;
    }

    /** Returns the size of all entries that were applied since the start. */
    public long appliedBytes() {
        return appliedBytes.getAsLong();
    }

    /** Returns the last snapshot that this node has taken since the start. */
    public TakenSnapshot takenSnapshot() {
        return takenSnapshot.get();
    }

    /** Starts a leadership transfer if this node leads, for example because its disk is nearly full. */
    public void giveLeadershipUp() {
        if (live.isLeader()) {
            LOG.info("giving the leadership up: {}", group.transferLeadership());
        }
    }

    /** Transfers the leadership, and blocks until all resources are released. A second call does nothing. */
    @Override
    public void close() {
        handLeadershipOver();
        closeAll();
    }

    /**
     * Transfers the leadership, and waits until a ReadIndex succeeds under the successor. That proves the successor's
     * first commit, for which it may need this node in its quorum.
     */
    private void handLeadershipOver() {
        CountDownLatch successor = new CountDownLatch(1);
        watch.onChange(changed -> {
            if (changed.leader().isPresent() && !changed.isLeader()) {
                caughtUp().thenRun(successor::countDown);
            }
        });
        if (!group.transferLeadership().isOk()) {
            return;
        }
        try {
            if (!successor.await(config.timing().electionTimeout().toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("no other node took the leadership over in time; it will be elected");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeAll() {
        closing = true;
        while (!toClose.isEmpty()) {
            toClose.pop().run();
        }
    }

    private void stopNode() {
        node.shutdown();
        try {
            node.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void stopCompletion() {
        completion.shutdown();
        try {
            if (!completion.awaitTermination(DRAIN_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("the completion thread did not finish in time");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private String leaderHint() {
        return watch.current()
                .leader()
                .filter(leader -> !leader.equals(config.self()))
                .map(leader -> leader.id().value())
                .orElse("");
    }

    /** Passes what JRaft's RPC client sees of replication to the parts that need it. */
    private record AppendEvents(CommitNotifier commits, AppendTimes times) implements AppendListener {
        @Override
        public void started(ReplicatorGroup group) {
            commits.started(group);
        }

        @Override
        public Runnable appendSent(Endpoint peer) {
            return times.beginAt(peer);
        }

        @Override
        public void appendAnswered() {
            commits.appendAnswered();
        }
    }

    /** Signals that a requested snapshot was not taken. */
    public static final class SnapshotNotTaken extends Exception {
        private static final long serialVersionUID = 1L;

        SnapshotNotTaken(String why) {
            super(why);
        }
    }

    /**
     * Lists the replication work that the watchdog checks for stalls.
     *
     * @param applying the work of JRaft's apply thread, except loading a snapshot, whose duration grows with the state
     * @param logWrites writes of the Raft log to disk
     * @param stateWrites writes of state batches to disk
     */
    public record WatchedWork(WatchedSection applying, WatchedSection logWrites, WatchedSection stateWrites) {
        static WatchedWork begin() {
            return new WatchedWork(new WatchedSection(), new WatchedSection(), new WatchedSection());
        }
    }
}
