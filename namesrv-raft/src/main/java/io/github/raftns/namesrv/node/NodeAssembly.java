package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.broker.notify.BrokerNotifier;
import io.github.raftns.namesrv.broker.notify.BrokerNotifier.NoticeLimits;
import io.github.raftns.namesrv.broker.probe.BrokerProbe;
import io.github.raftns.namesrv.broker.provisional.ProvisionalRoutes;
import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.namesrv.metrics.MetricsRegistry;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.replication.RaftReplication;
import io.github.raftns.namesrv.replication.backup.BackupExports;
import io.github.raftns.namesrv.replication.disk.DiskProbe;
import io.github.raftns.namesrv.replication.leadership.LeaderAge;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.LifecycleStatus;
import io.github.raftns.namesrv.replication.lifecycle.StorageState;
import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.request.health.DiskSpaceMonitor;
import io.github.raftns.namesrv.request.health.DiskSyncMonitor;
import io.github.raftns.namesrv.request.health.HealthCheck;
import io.github.raftns.namesrv.request.health.NodeCondition;
import io.github.raftns.namesrv.request.health.Watchdog;
import io.github.raftns.namesrv.server.addresses.AddressList;
import io.github.raftns.namesrv.server.addresses.StatusProbe;
import io.github.raftns.namesrv.server.handler.Administration;
import io.github.raftns.namesrv.server.handler.RequestRelay;
import io.github.raftns.namesrv.server.handler.WorkerPool;
import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.server.ConnectionBound;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Creates the threads, sockets, disk monitors and JRaft group of one runtime, and gives them to its {@link NodeCore}.
 * It starts none of their work: {@link NodeRuntime} does that, and closes them.
 *
 * <p>All fields are final, so any thread may read them.
 */
final class NodeAssembly {
    private static final Duration PROBE_REDIAL = Duration.ofSeconds(5);
    private static final int PROBES_PENDING_MAX = 64;

    /** A broker's replies to probes and notifications are tiny, so a large one can only waste this node's memory. */
    private static final ClientLimits BROKER_CLIENT_LIMITS = ClientLimits.defaults()
            .withFrame(FrameLimits.defaults().withFrameBytesMax(256 << 10).withUnfinishedBytesMax(8 << 20));

    /** This limit on frames is higher, because the node also calls itself and gets whole routes during the warm-up. */
    private static final ClientLimits MEMBER_CLIENT_LIMITS =
            ClientLimits.defaults().withFrame(FrameLimits.defaults().withUnfinishedBytesMax(32 << 20));

    /** The queue holds more than admission control admits: registrations, their reserve and a few hundred others. */
    private static final int WORKER_QUEUE_CAPACITY = 2 * AdmissionLimits.DEFAULT.registrations();

    /** The outer port has one event loop for this many loops of the main port, and at least one. */
    private static final int LOOPS_PER_OUTER_LOOP = 4;

    /** The ports that speak the remoting protocol. */
    enum Port {
        MAIN,
        CONTROLLER,
        OUTER
    }

    private record ReplicaCount(AppliedPoint at, int replicas) {}

    final NodeContext context;
    final NodeConfig config;
    final NodeSecurity security;
    final LeaderContactFile leaderContactFile;

    /** The timer thread for everything that has none of its own. */
    final SystemTime time;
    /** Liveness has its own thread, so that no other task delays a heartbeat report or a lease check. */
    private final SystemTime livenessTime;
    /** Disk access has its own thread, so that a hanging disk does not stop the timers that detect it. */
    final SystemTime diskTime;
    /** The watchdog has its own thread, so that it runs whatever else is stuck. */
    final SystemTime watchdogTime;
    /** Watches have their own thread, so that thousands of watchers delay nothing else. */
    final SystemTime watchTime;

    /** The proposal thread is no worker, so that no write waits for parsing. On a follower it only runs retries. */
    final SystemTime proposalTime;

    /** Provisional routes parse tables and copy the state, so they have their own thread. */
    final SystemTime provisionalTime = new SystemTime("raftns-provisional");

    /** Failover has its own thread, so that no election of a master waits for registrations. */
    final SystemTime failoverTime = new SystemTime("raftns-failover");

    final EventLoops loops;

    /** Outer clients have their own loops, so that they delay no broker. The watchdog and lag monitor ignore these. */
    final Optional<EventLoops> outerLoops;

    /** The outer port has its own worker, so that no registration waits for the listings of outer clients. */
    final Optional<WorkerPool> outerWorker;

    /** The servers of the ports that {@link RemotingPort} has opened. */
    final Map<Port, RpcServer> servers = new ConcurrentHashMap<>();

    private final AtomicReference<ReplicaCount> replicaCount =
            new AtomicReference<>(new ReplicaCount(AppliedPoint.START, 0));

    final WorkerPool workers;
    final MetricsRegistry registry;
    final NodeMetrics metrics;

    final RouteViewHolder views = new RouteViewHolder();
    final LeadershipWatch leadership = new LeadershipWatch();
    final RaftReplication replication;
    final LeaderAge leaderAge;
    final ComparedStates compared;

    // Three clients, so that notifications, probes and status requests cannot use up each other's limits.
    private final RpcClient brokerClient;
    private final RpcClient probeClient;
    final RpcClient memberClient;

    final BrokerNotifier notifier;
    final AddressList addresses;
    private final BrokerProbe probe;
    final NodeCore core;

    final Watchdog watchdog;
    final DiskSpaceMonitor space;
    final DiskSyncMonitor syncs;

    final ClusterMembers members;
    final BackupExports backups;
    final BackupRecords backupRecords;
    final MemberState memberState;

    final StorageWatch storage;
    final DiskState disk;
    final TakeoverStart takeover = new TakeoverStart();

    /** @param disk an intact directory */
    NodeAssembly(NodeContext context, DiskState disk) {
        this.context = context;
        this.disk = disk;
        config = context.config();
        security = context.security();
        leaderContactFile = new LeaderContactFile(config.dataDirectory());

        registry = new MetricsRegistry();
        time = new SystemTime("raftns-timer");
        livenessTime = new SystemTime("raftns-liveness");
        diskTime = new SystemTime("raftns-disk");
        watchdogTime = new SystemTime("raftns-watchdog");
        watchTime = new SystemTime("raftns-watch");
        proposalTime = new SystemTime("raftns-controller");
        metrics = new NodeMetrics(registry.registry());
        loops = EventLoops.start("raftns", config.sockets().selectorThreads());
        outerWorker = config.outer().isOn()
                ? Optional.of(new WorkerPool("raftns-outer-worker", 1, WORKER_QUEUE_CAPACITY))
                : Optional.empty();
        outerLoops = config.outer().isOn()
                ? Optional.of(EventLoops.start(
                        "raftns-outer", Math.max(1, config.sockets().selectorThreads() / LOOPS_PER_OUTER_LOOP)))
                : Optional.empty();
        int cores = Runtime.getRuntime().availableProcessors();
        workers = new WorkerPool("raftns-worker", Math.max(2, cores), WORKER_QUEUE_CAPACITY);

        replication = new RaftReplication(
                ConfiguredLimits.replication(config, disk, context.options().supportedLevel()),
                () -> views.view().configuration().membership(),
                context.options().stores(),
                leadership,
                time,
                time,
                context.network());

        members = new ClusterMembers(config, views, replication.addresses());
        backups = new BackupExports(
                config.dataDirectory(),
                disk.clusterId().orElseThrow(),
                disk.history().orElseThrow().id(),
                replication::stateSnapshot,
                replication.barrier(),
                time,
                time);
        leaderAge = replication.leaderContact();

        brokerClient = new RpcClient(loops, time, BROKER_CLIENT_LIMITS, security.towardsBrokers());
        notifier = new BrokerNotifier(
                leadership, this::verifyAddresses, brokerClient, time, metrics, NoticeLimits.DEFAULT);
        probeClient = new RpcClient(
                loops, time, BROKER_CLIENT_LIMITS.withPendingMax(PROBES_PENDING_MAX), security.towardsBrokers());

        memberClient = new RpcClient(loops, time, MEMBER_CLIENT_LIMITS, security.towardsMembers());
        addresses = new AddressList(members::joined, new StatusProbe(memberClient, time), time);
        probe = new BrokerProbe(probeClient, time, time, PROBE_REDIAL);

        core = new NodeCore(
                ConfiguredLimits.core(config, disk),
                new NodeCore.Raft(
                        views,
                        leadership,
                        leaderAge,
                        members::joined,
                        replication.proposer(),
                        replication.barrier(),
                        replication.forwarder(),
                        replication.failoverPeers(),
                        replication::stateSnapshot),
                new NodeCore.Threads(
                        /* clock= */ time,
                        /* wallClock= */ time,
                        /* timer= */ time,
                        livenessTime,
                        failoverTime,
                        watchTime,
                        provisionalTime,
                        this::onProposalThread,
                        workers,
                        loops.threads()),
                new NodeCore.BrokerConnections(
                        probe, new ReachableAddressFile(config.dataDirectory(), diskTime), notifier::ask),
                metrics);

        backupRecords = new BackupRecords(
                disk.clusterId().orElseThrow(), config.health().backupMaxAge(), views, core.submitter(), time);
        compared = new ComparedStates(replication.digests(), time);
        watchdog = new Watchdog(watchdogTime, metrics, config.health().stuckAfter());
        memberState = new MemberState(core.isolation()::isIsolated);
        space = new DiskSpaceMonitor(
                new DiskSpaceMonitor.Ports(
                        new DiskProbe(config.dataDirectory())::usableBytes,
                        () -> leadership.current().isLeader(),
                        replication::giveLeadershipUp,
                        diskTime,
                        metrics),
                config.health().minFreeBytes());
        RestartDelay restart = new RestartDelay(
                config.self().id(),
                () -> members.membership().voters().stream()
                        .map(ClusterMember::id)
                        .toList(),
                () -> memberState.status().leaderReachable());
        storage = new StorageWatch(context, disk, replication, restart);
        syncs = new DiskSyncMonitor(new DiskProbe(config.dataDirectory())::whyNotSynced, time);
    }

    private CompletionStage<Set<BrokerAddress>> verifyAddresses(BrokerName name, Collection<BrokerAddress> asked) {
        return core.addresses().verify(views.view(), name, asked);
    }

    private void onProposalThread(Runnable task) {
        proposalTime.after(Duration.ZERO, task);
    }

    InitialSettings initialSettings(BooleanSupplier caughtUp) {
        return new InitialSettings(
                config.clusterSettings(),
                new InitialSettings.Ports(
                        views,
                        leadership,
                        caughtUp,
                        replication.proposer(),
                        () -> originAtThisNode("its configuration has settings that the cluster lacked"),
                        time,
                        LoggerFactory.getLogger(NameServerNode.class)::warn));
    }

    /** Returns the origin of a command that this node proposes now by itself. */
    Origin originAtThisNode(String reason) {
        return Origin.decidedBy(config.self().id(), time.millis(), reason);
    }

    /** Listens on {@code address} with a new set of request handlers, which count in {@code requestMetrics}. */
    RpcServer bindServer(
            InetSocketAddress address, NodeMetrics requestMetrics, AccessControl access, RequestRelay relay)
            throws IOException {
        return RpcServer.bind(
                address,
                core.remotingRouter(administration(access), requestMetrics, relay),
                ConfiguredLimits.server(config),
                loops,
                security.remoting,
                ConnectionBound.byOpenFiles("the main port", this::connectionsMax));
    }

    RpcServer bindController(int port) throws IOException {
        return RpcServer.bind(
                new InetSocketAddress(config.bindAddress(), port),
                core.controllerRouter(administration(security.access)),
                ConfiguredLimits.server(config),
                loops,
                security.remoting,
                ConnectionBound.byOpenFiles(
                        "the controller port",
                        () -> OpenFiles.ofProcess(config.sockets().selectorThreads())
                                .controllerConnections(views.view().brokerCount(), failoverReplicas())));
    }

    RpcServer bindOuter() throws IOException {
        return RpcServer.bind(
                new InetSocketAddress(
                        config.outer().bindAddress(), config.outer().port()),
                core.outerRouter(administration(security.access), outerWorker.orElseThrow()),
                ConfiguredLimits.outerServer(config),
                outerLoops.orElseThrow(),
                security.remoting,
                new ConnectionBound("the outer port", () -> clientConnections().outer(), this::adviceAtOuterBound));
    }

    private String adviceAtOuterBound() {
        return clientConnections().outer() < config.outer().connectionsMax()
                ? "raise the limit on open files, which allows fewer than raft.outerConnectionsMax"
                : "raise raft.outerConnectionsMax";
    }

    /** Returns how many connections the remoting port may have now. */
    int connectionsMax() {
        return clientConnections().main();
    }

    private OpenFiles.ClientConnections clientConnections() {
        return OpenFiles.ofProcess(config.sockets().selectorThreads())
                .clientConnections(
                        views.view().brokerCount(),
                        config.failover().isOn() ? OptionalInt.of(failoverReplicas()) : OptionalInt.empty(),
                        config.outer().connectionsMax());
    }

    /** Counts the replicas of all failover groups. Each new connection needs it, so it is cached for each view. */
    private int failoverReplicas() {
        RouteView view = views.view();
        ReplicaCount count = replicaCount.get();
        if (!count.at().equals(view.at())) {
            count = new ReplicaCount(
                    view.at(),
                    view.failoverGroups()
                            .mapToInt(group -> group.replicas().size())
                            .sum());
            replicaCount.set(count);
        }
        return count.replicas();
    }

    private Administration administration(AccessControl access) {
        return new Administration(access, new ConfiguredNode(config), this::condition, context.admin(), compared);
    }

    /** Collects the problems that {@code ns status} shows for this node. */
    private NodeCondition condition() {
        List<String> troubles = new ArrayList<>(memberState.status().alarms());
        Optional<String> notReady = whyNotReady();
        notReady.ifPresent(troubles::add);
        if (core.liveness().selfPreservationOn()) {
            troubles.add("so many brokers would go at once that none is fenced, and leases run once more");
        }
        troubles.addAll(core.proposals().troubles());
        boolean leaderReachable = memberState.status().leaderReachable();
        troubles.addAll(security.troubles(leaderReachable));
        if (core.hasProvisionalRoutes()) {
            troubles.add(ProvisionalRoutes.TROUBLE);
        }
        takeover.trouble().ifPresent(troubles::add);
        config.missingController().ifPresent(troubles::add);
        config.errors().all().forEach(error -> troubles.add("configuration error: " + error));
        Health health = watchdog.health();
        for (Health.Stuck stuck : health.stuck()) {
            troubles.add(stuck.part() + " has been stuck for " + stuck.millis() + " ms");
        }
        return new NodeCondition(
                notReady.isEmpty() && health.live(),
                core.hasProvisionalRoutes(),
                troubles,
                Stream.of(
                                memberState.status().warnings().stream(),
                                memberState.status().unreachable().stream(),
                                security.warnings(leaderReachable).stream(),
                                syncs
                                        .warning()
                                        .filter(line -> storage.state() instanceof StorageState.Writable)
                                        .stream())
                        .flatMap(lines -> lines)
                        .toList(),
                security.summary());
    }

    /** Returns why clients should not be sent to this node although its remoting port is open. */
    Optional<String> whyNotReady() {
        if (storage.state() instanceof StorageState.Lost lost) {
            // After the lifecycle's next round, its status also tells the operator what to do.
            LifecycleStatus status = memberState.status();
            return Optional.of(status.isActiveMember() ? lost.why() : status.waitingFor());
        }
        return storage.whyUnwritable().or(space::whyNotReady).or(memberState::whyNotReady);
    }

    /** Tells the watchdog which threads must make progress. Call it once, after replication has started. */
    void registerHealthChecks() {
        int number = 0;
        for (Executor thread : loops.threads()) {
            watchdog.watch(
                    number == 0 ? "accepting" : "event loop " + number,
                    HealthCheck.echo(thread, loops.quotaOf(thread)::ended));
            number++;
        }
        watchdog.watch("lease owner", HealthCheck.echo(task -> livenessTime.after(Duration.ZERO, task)));
        watchdog.watch("timer", HealthCheck.echo(task -> time.after(Duration.ZERO, task)));
        watchdog.watch("controller", HealthCheck.echo(this::onProposalThread));
        watchdog.watch("failover", HealthCheck.echo(task -> failoverTime.after(Duration.ZERO, task)));
        watchdog.watch("watch", HealthCheck.echo(task -> watchTime.after(Duration.ZERO, task)));
        if (config.lifecycle().withoutQuorum().hasProvisionalRoutes()) {
            watchdog.watch("provisional routes", HealthCheck.echo(task -> provisionalTime.after(Duration.ZERO, task)));
        }
        watchdog.watch("apply", HealthCheck.of(replication.work().applying()));
        watchdog.watch("log write", HealthCheck.of(replication.work().logWrites()));
        watchdog.watch("state write", HealthCheck.of(replication.work().stateWrites()));
    }

    /** Returns the actions that release the threads and sockets created here. They must run from last to first. */
    List<Runnable> closeActions() {
        return List.of(
                time::close,
                livenessTime::close,
                diskTime::close,
                watchdogTime::close,
                watchTime::close,
                proposalTime::close,
                provisionalTime::close,
                failoverTime::close,
                registry::close,
                loops::close,
                () -> outerLoops.ifPresent(EventLoops::close),
                workers::close,
                () -> outerWorker.ifPresent(WorkerPool::close),
                brokerClient::close,
                probeClient::close,
                memberClient::close,
                probe::close,
                notifier::close);
    }
}
