package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.addresses.AddressList;
import io.github.raftns.namesrv.addresses.StatusProbe;
import io.github.raftns.namesrv.admission.AdmissionController;
import io.github.raftns.namesrv.admission.AdmissionLimits;
import io.github.raftns.namesrv.config.NodeConfig;
import io.github.raftns.namesrv.controller.Controller;
import io.github.raftns.namesrv.controller.ControllerLimits;
import io.github.raftns.namesrv.controller.StorageQuota;
import io.github.raftns.namesrv.forwarding.SubmitLimits;
import io.github.raftns.namesrv.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.handler.HandlerDependencies;
import io.github.raftns.namesrv.handler.HandlerWiring;
import io.github.raftns.namesrv.handler.RequestRouter;
import io.github.raftns.namesrv.handler.WorkerPool;
import io.github.raftns.namesrv.health.DiskSpaceMonitor;
import io.github.raftns.namesrv.health.EventLoopLagMonitor;
import io.github.raftns.namesrv.health.HealthCheck;
import io.github.raftns.namesrv.health.IsolationMonitor;
import io.github.raftns.namesrv.health.NodeCondition;
import io.github.raftns.namesrv.health.PauseDetector;
import io.github.raftns.namesrv.health.Watchdog;
import io.github.raftns.namesrv.http.HttpEndpoint;
import io.github.raftns.namesrv.http.Readiness;
import io.github.raftns.namesrv.leadership.LeaderAge;
import io.github.raftns.namesrv.leadership.Leadership;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.liveness.LivenessService;
import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.namesrv.metrics.MetricsRegistry;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.notify.BrokerNotifier;
import io.github.raftns.namesrv.notify.NoticeLimits;
import io.github.raftns.namesrv.probe.BrokerProbe;
import io.github.raftns.namesrv.replication.RaftReplication;
import io.github.raftns.namesrv.replication.ReplicationNotStarted;
import io.github.raftns.namesrv.replication.peer.LinkFilter;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.NodeInfo;
import io.github.raftns.namesrv.session.IdleSessions;
import io.github.raftns.namesrv.session.SessionLimits;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.namesrv.watch.WatchLimits;
import io.github.raftns.namesrv.watch.WatchManager;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsFault;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.store.StoreOpener;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node, whole: builds the rooms from below, joins the Raft group, and opens its door to brokers and clients only
 * once its state is loaded and caught up (not ready means silent).
 *
 * <pre>
 * starting --- read index reached -----------------------------------------> serving
 *     '------- no leader in sight for maxStaleness, and the last word from
 *              one, kept on disk, is younger than serveStaleFor (R5) ------> serving what it knows
 * </pre>
 *
 * <p>Started and closed once, by {@link NodeProcess} or a test; {@link #readiness} on any thread.
 */
public final class NameServerNode implements AutoCloseable {
    private static final String LOADING = "loading the state";
    private static final Logger LOG = LoggerFactory.getLogger(NameServerNode.class);

    private static final Duration STALE_LOOK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CONTACT_KEEP_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SPACE_LOOK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration CERTIFICATE_LOOK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration DRAIN_MAX = Duration.ofSeconds(5);
    private static final Duration PROBE_REDIAL = Duration.ofSeconds(5);
    private static final int PROBES_PENDING_MAX = 64;
    /** What brokers are asked is answered in a few words; whoever sends more wants our memory. */
    private static final ClientLimits ASKING = ClientLimits.defaults()
            .withFrame(FrameLimits.defaults().withFrameBytesMax(256 << 10).withUnfinishedBytesMax(8 << 20));

    /** Among them is this node itself, which answers whole routes when it warms up. */
    private static final ClientLimits ASKING_MEMBERS =
            ClientLimits.defaults().withFrame(FrameLimits.defaults().withUnfinishedBytesMax(32 << 20));
    /** More than permits let in at once: registrations and their reserve, as many on the desk, and some hundred others. */
    private static final int WORKERS_QUEUED = 3 * AdmissionLimits.DEFAULT.registrations();

    private final NodeConfig config;
    private final ServerTls tls;
    private final LeaderContactFile lastContact;
    private final SystemTime time;
    private final SystemTime livenessTime; // apart: nothing else may hold up a report or make a tick late
    private final SystemTime diskTime; // apart: a disk that hangs must not stop the watch for just that
    private final SystemTime watchdogTime; // apart: whatever is stuck, this one looks
    private final SystemTime watchTime; // apart: thousands of watchers delay nothing else
    private final MetricsRegistry scrape = new MetricsRegistry();
    private final NodeMetrics metrics;
    private final RouteViewHolder views = new RouteViewHolder();
    private final LeadershipWatch leadership = new LeadershipWatch();
    private final RaftReplication replication;
    private final MarkedStates marked;
    private final RpcClient brokerClient;
    private final RpcClient probeClient; // apart: no notice takes what a probe needs
    private final RpcClient memberClient; // apart likewise
    private final AddressList addresses;
    private final BrokerProbe probe;
    private final BrokerNotifier notifier;
    private final Function<NodeMetrics, RequestRouter> routers;
    private final Controller controller;
    private final LivenessService liveness;
    private final IdleSessions idleSessions;
    private final IsolationMonitor isolation;
    private final PauseDetector pauses;
    private final WatchManager watches;
    private final EventLoopLagMonitor loopLag;
    private final EventLoops loops;
    private final Watchdog watchdog;
    private final DiskSpaceMonitor space;
    private final WorkerPool workers;
    private final CompletableFuture<Void> serving = new CompletableFuture<>();
    private final Deque<Runnable> toClose = new ArrayDeque<>(); // owned by whoever starts and closes
    private final Object door = new Object();
    private RpcServer server; // guarded by door
    private volatile boolean closed; // written under door
    private volatile boolean caughtUp;
    private final AtomicReference<String> whyNotReady = new AtomicReference<>("starting");

    /** What a node tells whoever runs it. */
    public interface Fatal {
        /** The node must not go on. Called at most once, on a thread that may end the process. */
        void fault(String reason, Throwable cause);
    }

    private NameServerNode(NodeConfig config, UUID clusterId, LinkFilter links, StoreOpener stores, ServerTls tls) {
        this.config = config;
        this.tls = tls;
        Path directory = config.dataDirectory();
        lastContact = new LeaderContactFile(directory);
        time = new SystemTime("raftns-timer");
        livenessTime = new SystemTime("raftns-liveness");
        diskTime = new SystemTime("raftns-disk");
        watchdogTime = new SystemTime("raftns-watchdog");
        watchTime = new SystemTime("raftns-watch");
        metrics = new NodeMetrics(scrape.registry());
        int cores = Runtime.getRuntime().availableProcessors();
        loops = EventLoops.start("raftns", config.sockets().selectorThreads());
        workers = new WorkerPool("raftns-worker", Math.max(2, cores), WORKERS_QUEUED);
        replication = new RaftReplication(
                ConfiguredLimits.replication(config, clusterId), stores, leadership, time, time, links);
        brokerClient = new RpcClient(loops, time, ASKING);
        notifier = new BrokerNotifier(leadership, brokerClient, time, metrics, NoticeLimits.DEFAULT);
        probeClient = new RpcClient(loops, time, ASKING.withPendingMax(PROBES_PENDING_MAX));
        // members have the same TLS as a rule, and where they do without, so does this
        memberClient = new RpcClient(
                loops, time, ASKING_MEMBERS, tls.mode() == TlsMode.ENFORCING ? tls : ServerTls.disabled());
        addresses = new AddressList(config::members, new StatusProbe(memberClient, time), time);
        probe = new BrokerProbe(probeClient, time, time, PROBE_REDIAL);
        marked = new MarkedStates(replication.digests(), time);
        loopLag = new EventLoopLagMonitor(loops.threads(), time);
        liveness = new LivenessService(
                new LivenessService.Ports(
                        config.self().id(),
                        config::members,
                        new ViewBrokerDirectory(views),
                        leadership,
                        replication.forwarder(),
                        replication.proposer(),
                        replication.barrier(),
                        probe,
                        loopLag,
                        new ReachableAddressFile(directory, diskTime),
                        livenessTime,
                        time,
                        livenessTime,
                        metrics),
                ConfiguredLimits.liveness(config));
        controller = new Controller(
                new Controller.Ports(
                        views,
                        leadership,
                        new StorageQuota(replication.proposer(), views::view, config.tableBytesMax(), time, metrics),
                        replication.barrier(),
                        liveness,
                        time,
                        time,
                        workers,
                        metrics),
                ControllerLimits.forHeap(Runtime.getRuntime().maxMemory()));
        WriteSubmitter submitter = new WriteSubmitter(
                new WriteSubmitter.Ports(
                        config.self().id(),
                        leadership,
                        controller,
                        replication.forwarder(),
                        replication.barrier(),
                        time,
                        time,
                        workers,
                        metrics),
                SubmitLimits.DEFAULT);
        idleSessions = new IdleSessions(
                new IdleSessions.Ports(views, leadership, replication.proposer(), time, time, metrics),
                SessionLimits.DEFAULT);
        watchdog = new Watchdog(watchdogTime, metrics, config.watch().stuckAfter());
        space = new DiskSpaceMonitor(
                new DiskSpaceMonitor.Ports(
                        () -> Files.getFileStore(directory).getUsableSpace(),
                        () -> leadership.current().isLeader(),
                        replication::giveLeadershipUp,
                        diskTime,
                        metrics),
                config.watch().minFreeBytes());
        LeaderAge leaderAge = () -> replication.leaderContact().ageMillis().orElse(-1);
        isolation = new IsolationMonitor(leaderAge, config.maxStaleness(), metrics);
        pauses = new PauseDetector(time);
        watches = new WatchManager(
                views.view(),
                new WatchManager.Ports(
                        watchTime,
                        time,
                        isolation::isIsolated,
                        new CommitNotifier(() -> leadership.current().isLeader(), replication.barrier())::routesChanged,
                        metrics),
                WatchLimits.forHeap(Runtime.getRuntime().maxMemory()));
        routers = counting -> HandlerWiring.createRouter(
                new HandlerDependencies(
                        new NodeInfo(
                                clusterId.toString(),
                                config.self(),
                                ProcessHandle.current().pid(),
                                version(),
                                config.members()),
                        new ConfiguredNode(config),
                        views,
                        leadership,
                        leaderAge,
                        this::condition,
                        submitter,
                        replication.barrier(),
                        liveness,
                        isolation,
                        pauses,
                        loopLag,
                        marked,
                        watches,
                        new RegistrationBodyDecoder(ConfiguredLimits.bodies(config)),
                        new AdmissionController(
                                AdmissionLimits.forHeap(Runtime.getRuntime().maxMemory()), counting),
                        time,
                        time,
                        workers,
                        counting),
                new HandlerLimits(
                        config.maxStaleness(),
                        HandlerLimits.DEFAULT.unknownTopicHold(),
                        HandlerLimits.DEFAULT.renewalFreshness(),
                        HandlerLimits.DEFAULT.cachedFingerprints(),
                        HandlerLimits.DEFAULT.offeredBytes(),
                        SessionLimits.DEFAULT.idle()));
        gauges(leaderAge);
    }

    /**
     * Starts and returns at once; {@link #serving} tells when the door is open.
     *
     * @param config whose data directory exists and is this node's own
     * @throws StartRefused with the reason; nothing is left running then
     */
    public static NameServerNode start(NodeConfig config, UUID clusterId, Fatal fatal) throws StartRefused {
        return start(config, clusterId, fatal, LinkFilter.OPEN);
    }

    /** The same for tests, which cut links between nodes. */
    public static NameServerNode start(NodeConfig config, UUID clusterId, Fatal fatal, LinkFilter links)
            throws StartRefused {
        return start(config, clusterId, fatal, links, RocksStore.opener(RocksSettings.defaults()));
    }

    /** The same for tests, whose disks hang as well. */
    static NameServerNode start(NodeConfig config, UUID clusterId, Fatal fatal, LinkFilter links, StoreOpener stores)
            throws StartRefused {
        NameServerNode node = new NameServerNode(config, clusterId, links, stores, tls(config.tls()));
        boolean started = false;
        try {
            node.begin(fatal);
            started = true;
            return node;
        } finally {
            if (!started) {
                node.close();
            }
        }
    }

    private static ServerTls tls(TlsSettings settings) throws StartRefused {
        try {
            return ServerTls.load(settings);
        } catch (TlsFault wrong) {
            throw new StartRefused(wrong.getMessage(), wrong);
        }
    }

    private void begin(Fatal fatal) throws StartRefused {
        toClose.push(time::close);
        toClose.push(livenessTime::close);
        toClose.push(diskTime::close);
        toClose.push(watchdogTime::close);
        toClose.push(watchTime::close);
        toClose.push(scrape::close);
        toClose.push(loops::close);
        toClose.push(workers::close);
        toClose.push(brokerClient::close);
        toClose.push(probeClient::close);
        toClose.push(memberClient::close);
        toClose.push(probe::close);
        toClose.push(notifier::close);
        startHttp();
        whyNotReady.set(LOADING);
        // before there can be one: of what was said earlier nobody hears
        leadership.onChange(this::leadershipChanged);
        toClose.push(marked::close); // after replication, whose apply thread gives it handles until the end
        try {
            replication.start(new ViewPublisher(views, marked, notifier, watches, fatal), controller, liveness);
        } catch (ReplicationNotStarted refused) {
            throw new StartRefused(refused.getMessage(), refused);
        }
        toClose.push(replication::close);
        whyNotReady.compareAndSet(LOADING, "no leader has been heard yet"); // unless one has been
        watchOverMyself();
        toClose.push(liveness.start()::cancel);
        toClose.push(watches.start()::cancel);
        toClose.push(idleSessions.start()::cancel);
        toClose.push(addresses.start(time)::cancel);
        toClose.push(pauses.start(time)::cancel);
        toClose.push(time.every(EventLoopLagMonitor.INTERVAL, loopLag::sample)::cancel);
        toClose.push(time.every(IsolationMonitor.INTERVAL, this::lookWhetherIsolated)::cancel);
        toClose.push(diskTime.every(CONTACT_KEEP_INTERVAL, this::keepContact)::cancel);
        if (tls.hasFiles()) {
            toClose.push(diskTime.every(CERTIFICATE_LOOK_INTERVAL, this::lookForNewCertificate)::cancel);
        }
        toClose.push(initialSettings().start()::cancel);
        StaleStart staleStart =
                new StaleStart(lastContact.read(), config.maxStaleness(), config.serveStaleFor(), time, time);
        toClose.push(time.every(STALE_LOOK_INTERVAL, () -> lookWhetherToServeStale(staleStart, fatal))::cancel);
        CompletableFuture<Void> warm = CompletableFuture.runAsync(this::warmUp, workers)
                .exceptionally(notWarm -> {
                    LOG.info("event=not-warm reason=\"{}\"", notWarm.toString());
                    return null; // a node that is slow at first is better than none
                });
        openAfter(
                replication
                        .caughtUp()
                        .thenRun(() -> {
                            caughtUp = true;
                            whyNotReady.set("warming up");
                        })
                        .runAfterBoth(warm, () -> {}),
                "caught up with the leader",
                fatal);
        toClose.push(diskTime.every(SPACE_LOOK_INTERVAL, space::check)::cancel);
        toClose.push(watchdog.start(watchdogTime)::cancel);
    }

    private NodeCondition condition() {
        List<String> troubles = new ArrayList<>();
        space.whyNotReady().ifPresent(troubles::add);
        if (liveness.selfPreservationOn()) {
            troubles.add("so many brokers would go at once that none is fenced, and leases run once more");
        }
        Health health = watchdog.health();
        for (Health.Stuck stuck : health.stuck()) {
            troubles.add(stuck.part() + " has been stuck for " + stuck.millis() + " ms");
        }
        return new NodeCondition(space.whyNotReady().isEmpty() && health.live(), troubles);
    }

    /** Last to begin, first to end: what is being closed is not stuck. */
    private void watchOverMyself() {
        space.check(); // whoever has no room says so from the beginning
        int number = 0;
        for (Executor thread : loops.threads()) {
            watchdog.watch(number == 0 ? "accepting" : "event loop " + number, HealthCheck.echo(thread));
            number++;
        }
        watchdog.watch("lease owner", HealthCheck.echo(task -> livenessTime.after(Duration.ZERO, task)));
        watchdog.watch("timer", HealthCheck.echo(task -> time.after(Duration.ZERO, task)));
        watchdog.watch("apply", HealthCheck.of(replication.work().applying()));
        watchdog.watch("log write", HealthCheck.of(replication.work().logWrites()));
        watchdog.watch("state write", HealthCheck.of(replication.work().stateWrites()));
    }

    private InitialSettings initialSettings() {
        return new InitialSettings(
                config.switches(),
                new InitialSettings.Ports(views, leadership, () -> caughtUp, replication.proposer(), time, LOG::warn));
    }

    private void startHttp() throws StartRefused {
        if (config.httpPort() == 0) {
            return;
        }
        try {
            HttpEndpoint http = HttpEndpoint.start(
                    new InetSocketAddress(config.bindAddress(), config.httpPort()),
                    watchdog::health,
                    this::readiness,
                    scrape::text,
                    addresses::text);
            toClose.push(http::close);
        } catch (IOException taken) {
            throw new StartRefused(
                    "raft.httpPort: cannot listen on " + config.bindAddress() + ":" + config.httpPort() + ": "
                            + taken.getMessage(),
                    taken);
        }
    }

    /** Completes when the door is open; exceptionally when the node is closed before. */
    public CompletionStage<Void> serving() {
        return serving;
    }

    /** The watchdog that looks after this node; who listens to it hears of every look. */
    public Watchdog watchdog() {
        return watchdog;
    }

    /** Whether this node should be asked: lookups are served, and its disk has room; and why not. */
    public Readiness readiness() {
        Leadership belief = leadership.current();
        boolean stopping = closed;
        boolean open = !stopping && serving.isDone() && !serving.isCompletedExceptionally();
        boolean ready = open && space.whyNotReady().isEmpty();
        return new Readiness(
                ready,
                ready ? "" : stopping ? "stopping" : open ? space.whyNotReady().orElse("") : whyNotReady.get(),
                belief.role().name(),
                belief.term().number(),
                belief.leader().map(leader -> leader.id().value()).orElse(""),
                views.view().at().index().value());
    }

    /** For tests, which take snapshots when they need one. */
    public RaftReplication replication() {
        return replication;
    }

    /** Stops accepting, answers what is pending, hands leadership over, leaves. Idempotent; blocks until done. */
    @Override
    public void close() {
        close(NameServerNode::closeDoor);
    }

    /**
     * For tests: drops all connections first, whatever is pending on them. A caller who cut this node's links before
     * comes as near to a killed process as the same process allows.
     */
    public void closeAbruptly() {
        close(RpcServer::close);
    }

    private void close(Consumer<RpcServer> closing) {
        RpcServer open;
        synchronized (door) {
            if (closed) {
                return;
            }
            closed = true;
            open = server;
        }
        serving.completeExceptionally(new IllegalStateException("the node is closed"));
        if (open != null) {
            closing.accept(open);
        }
        giveBack();
    }

    /** The last taken first; one that throws keeps none of the others from being given back. */
    private void giveBack() {
        if (toClose.isEmpty()) {
            return;
        }
        try {
            toClose.pop().run();
        } finally {
            giveBack();
        }
    }

    private static void closeDoor(RpcServer server) {
        try {
            server.closeGracefully(DRAIN_MAX).get(DRAIN_MAX.toMillis() * 2, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException stuck) {
            LOG.warn("connections did not close in time", stuck);
        }
        server.close();
    }

    private void openAfter(CompletionStage<Void> event, String why, Fatal fatal) {
        event.thenRunAsync(() -> open(why, fatal), workers).exceptionally(failure -> {
            if (!closed) {
                fatal.fault("the door cannot be opened: " + failure, failure);
            }
            return null;
        });
    }

    private void warmUp() {
        long begun = time.nanoTime();
        InetSocketAddress unheardOf = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (RpcServer own = RpcServer.bind(
                unheardOf, routers.apply(NodeMetrics.unread()), ConfiguredLimits.server(config), loops, tls)) {
            HostPort address = new HostPort(unheardOf.getAddress().getHostAddress(), own.port());
            int answered = new WarmUp(memberClient, address, time).run(views.view());
            LOG.info("event=warm requests={} millis={}", answered, (time.nanoTime() - begun) / 1_000_000);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (IOException | ExecutionException notWarm) {
            throw new CompletionException(notWarm);
        }
    }

    private void open(String why, Fatal fatal) {
        try {
            if (!listen(why)) {
                return;
            }
        } catch (IOException taken) {
            fatal.fault(
                    "listenPort: " + taken.getMessage(),
                    taken); // without the lock, which whoever closes the node needs
            return;
        }
        serving.complete(null);
        // only now: the first answer need not wait for these
        serving.thenRunAsync(() -> TimeSlice.shorten(loops.threads()), workers).exceptionally(impossible -> {
            TimeSlice.goWithout(impossible);
            return null;
        });
        serving.thenRunAsync(PauseThreads::putFirst, workers).exceptionally(impossible -> {
            PauseThreads.goWithout(impossible);
            return null;
        });
    }

    /** @return false when the door is open already, or the node is closed */
    private boolean listen(String why) throws IOException {
        synchronized (door) {
            if (closed || server != null) {
                return false;
            }
            ServerLimits limits = ConfiguredLimits.server(config);
            InetSocketAddress address = new InetSocketAddress(
                    config.bindAddress(), config.self().remoting().port());
            server = RpcServer.bind(address, routers.apply(metrics), limits, loops, tls);
            LOG.info(
                    "event=serving node={} address={} index={} reason=\"{}\"",
                    config.self().id(),
                    address,
                    views.view().at().index(),
                    why);
            return true;
        }
    }

    private void leadershipChanged(Leadership belief) {
        LOG.info(
                "event=leadership node={} role={} term={} leader={}",
                config.self().id(),
                belief.role(),
                belief.term(),
                belief.leader().map(leader -> leader.id().value()).orElse("none"));
        whyNotReady.set(
                belief.leader().isPresent()
                        ? "catching up with leader " + belief.leader().get().id()
                        : "no leader is known");
    }

    /** Not before this node has caught up: only then does the time of the contact say how old its state is. */
    private void keepContact() {
        OptionalLong age = replication.leaderContact().ageMillis();
        if (caughtUp && age.isPresent() && age.getAsLong() < CONTACT_KEEP_INTERVAL.toMillis() * 2) {
            lastContact.write(time.millis() - age.getAsLong());
        }
    }

    /** With a closed door there is nobody to send away. */
    private void lookWhetherIsolated() {
        if (serving.isDone()) {
            isolation.check();
        }
    }

    private void lookForNewCertificate() {
        switch (tls.lookAgain()) {
            case RENEWED -> metrics.certificateRenewed();
            case REFUSED -> metrics.certificateRefused();
            case UNCHANGED -> {}
        }
    }

    private void lookWhetherToServeStale(StaleStart staleStart, Fatal fatal) {
        if (serving.isDone()) {
            return;
        }
        staleStart.look(leadership.current().leader().isPresent()).ifPresent(verdict -> {
            if (verdict.serve()) {
                openAfter(CompletableFuture.completedFuture(null), verdict.why(), fatal);
            } else {
                whyNotReady.set(verdict.why());
            }
        });
    }

    private void gauges(LeaderAge leaderAge) {
        metrics.gauge(
                "raftns.applied.index",
                "Index of the last applied entry",
                () -> views.view().at().index().value());
        metrics.gauge("raftns.applied.bytes", "Size of all entries applied since the start", replication::appliedBytes);
        metrics.gauge(
                "raftns.term", "Raft term", () -> leadership.current().term().number());
        metrics.gauge(
                "raftns.leader", "1 on the leader", () -> leadership.current().isLeader() ? 1 : 0);
        metrics.gauge(
                "raftns.leader.age.millis",
                "Since this node last heard from a leader and had all that it had; -1 = never",
                leaderAge::millis);
        metrics.gauge(
                "raftns.isolated",
                "1 while this node hears no leader and has sent its clients away",
                () -> isolation.isIsolated() ? 1 : 0);
        metrics.gauge(
                "raftns.snapshot.index",
                "Index of the last snapshot taken since the start; 0 = none",
                () -> replication.takenSnapshot().index().value());
        metrics.gauge("raftns.snapshot.bytes", "Size of that snapshot", () -> replication
                .takenSnapshot()
                .bytes());
        metrics.gauge(
                "raftns.snapshot.millis",
                "How long it took",
                () -> replication.takenSnapshot().took().toMillis());
        metrics.gauge("raftns.brokers", "Registered brokers", () -> views.view().brokerCount());
        metrics.gauge(
                "raftns.table.bytes", "Weight of the table", () -> views.view().weightBytes());
        metrics.gauge("raftns.table.limit.bytes", "Bound of that weight while this node leads", config::tableBytesMax);
        metrics.gauge("raftns.topics", "Topics", () -> views.view().topicCount());
        metrics.gauge("raftns.write.masks", "Broker names whose write permission is wiped", () -> views.view()
                .maskCount());
        metrics.gauge("raftns.sessions", "Open sessions of native writers", () -> views.view()
                .sessionCount());
        metrics.gauge(
                "raftns.ready", "1 when lookups are served", () -> readiness().ready() ? 1 : 0);
        metrics.gauge(
                "raftns.tls.certificate.until",
                "When the certificate ends, seconds since 1970; 0 without TLS",
                () -> tls.notAfter().map(Instant::getEpochSecond).orElse(0L));
        metrics.gauge(
                "raftns.addresses.listed", "Members that clients are sent to by the address list", addresses::size);
        metrics.gauge(
                "raftns.live",
                "1 when no part is stuck",
                () -> watchdog.health().live() ? 1 : 0);
        metrics.gauge("raftns.space.free.bytes", "Free space of the data directory", space::freeBytes);
        metrics.gauge("raftns.space.least.bytes", "With less the node is not ready", () -> config.watch()
                .minFreeBytes());
        metrics.gauge(
                "raftns.watched.topics", "Topics named by watches, each watch counted as one more", watches::weight);
        metrics.gauge("raftns.workers.queued", "Tasks waiting for a worker", workers::queued);
        metrics.gauge("raftns.desk.registrations", "Registrations on the leader's desk", () -> controller.inFlight());
    }

    private static String version() {
        String version = NameServerNode.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }
}
