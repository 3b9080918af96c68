package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.replication.backup.BackupFile;
import io.github.raftns.namesrv.replication.backup.BackupHeader;
import io.github.raftns.namesrv.replication.backup.BackupUnreadable;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.disk.DataDirectory;
import io.github.raftns.namesrv.replication.disk.DirectoryRefused;
import io.github.raftns.namesrv.replication.disk.DiskProbe;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.lifecycle.AdminReplies;
import io.github.raftns.namesrv.replication.lifecycle.BackupSource;
import io.github.raftns.namesrv.replication.lifecycle.BackupSummary;
import io.github.raftns.namesrv.replication.lifecycle.CannotRun;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.LifecycleSettings;
import io.github.raftns.namesrv.replication.lifecycle.NodeLifecycle;
import io.github.raftns.namesrv.replication.lifecycle.NodeLifecycle.NodeHost;
import io.github.raftns.namesrv.replication.lifecycle.RaftRuntime;
import io.github.raftns.namesrv.replication.lifecycle.UpgradeState;
import io.github.raftns.namesrv.replication.peer.PeerNetwork;
import io.github.raftns.namesrv.server.admin.AdminGateway;
import io.github.raftns.namesrv.server.console.Console;
import io.github.raftns.namesrv.server.http.HttpEndpoint;
import io.github.raftns.namesrv.server.http.HttpLimits;
import io.github.raftns.namesrv.server.http.NodeRoutes;
import io.github.raftns.namesrv.server.http.Readiness;
import io.github.raftns.namesrv.server.http.Route;
import io.github.raftns.namesrv.server.http.TokenRoutes;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.machine.StateFault;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.ListMembers;
import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs one node. It holds the data directory, the HTTP port and the Raft port from start to end. Its
 * {@link NodeLifecycle} decides when a {@link NodeRuntime} runs on the directory, and replaces it when the node must
 * heal, is promoted or recovers. Only a runtime opens the remoting port; until then brokers and clients ask another
 * node.
 *
 * <p>A node is started once and closed once. Its other methods may be called on any thread.
 */
public final class NameServerNode implements AutoCloseable {
    private static final Duration IDLE_HEALTH_INTERVAL = Duration.ofMillis(500);

    private final NodeConfig config;
    private final FatalErrorHandler fatal;
    private final SystemTime lifecycleTime = new SystemTime("raftns-lifecycle");
    /** Health reports have their own thread, so that they go on while the lifecycle loads or copies a large state. */
    private final SystemTime healthTime = new SystemTime("raftns-health");

    /** Certificates and the policy are reloaded on their own thread, so that a hanging disk blocks nothing else. */
    private final SystemTime securityTime = new SystemTime("raftns-security");

    private final CompletableFuture<Void> serving = new CompletableFuture<>();
    private final List<Consumer<Health>> healthListeners = new CopyOnWriteArrayList<>();
    private final Deque<Runnable> toClose = new ArrayDeque<>(); // owned by the thread that starts or closes
    private final AtomicBoolean closed = new AtomicBoolean();
    private final NodeContext context;

    private final NodeLifecycle lifecycle;
    private final RaftPort raftPort;
    private volatile Supplier<List<Member>> knownMembers = List::of; // empty until the lifecycle exists
    private volatile Supplier<UpgradeState> upgradeState = () -> UpgradeState.UNKNOWN;
    private volatile NodeRuntime latest; // null before the first runtime; it may have stopped

    /** Receives the errors after which a node must not continue. */
    public interface FatalErrorHandler {
        /**
         * Called on a thread that may end the process.
         *
         * @param cause a {@link StartRefused} if a restart cannot help
         */
        void fault(String reason, Throwable cause);
    }

    private NameServerNode(NodeConfig config, NodeOptions options, FatalErrorHandler fatal) throws StartRefused {
        this.config = config;
        this.fatal = fatal;
        toClose.push(lifecycleTime::close);
        toClose.push(healthTime::close);
        toClose.push(securityTime::close);
        boolean made = false;
        try {
            NodeSecurity security =
                    new NodeSecurity(config, () -> knownMembers.get(), () -> upgradeState.get(), securityTime);
            DataDirectory directory = openDirectory(options);
            toClose.push(directory::close);
            if (config.dataDirectory().toFile().getUsableSpace() > 0) { // on a full disk, the owner is recorded later
                recordOwner();
            }

            AdminGateway admin = new AdminGateway(security.access::isToken, security.refusals, this::administer);
            PeerNetwork network = new PeerNetwork(
                    config.dataDirectory(),
                    ConfiguredLimits.timing(config),
                    ReplicationLimits.DEFAULT,
                    options.links(),
                    security.peers,
                    healthTime);
            toClose.push(network::close);
            lifecycle = newLifecycle(options, directory, network);
            knownMembers = lifecycle::knownMembers;
            upgradeState = lifecycle::upgradeState;
            context = new NodeContext(config, options, security, directory, network, admin, lifecycle::wake, fatal);
            raftPort = new RaftPort(context, lifecycle, lifecycleTime);
            made = true;
        } finally {
            if (!made) {
                Closing.inReverseOrder(toClose);
            }
        }
    }

    /**
     * Starts a node without waiting for its cluster; {@link #serving} completes when its remoting port is first open.
     *
     * @throws StartRefused with the reason; nothing is left running then
     */
    public static NameServerNode start(NodeConfig config, FatalErrorHandler fatal) throws StartRefused {
        return start(config, NodeOptions.production(), fatal);
    }

    static NameServerNode start(NodeConfig config, NodeOptions options, FatalErrorHandler fatal) throws StartRefused {
        NameServerNode node = new NameServerNode(config, options, fatal);
        boolean started = false;
        try {
            // The lifecycle's thread reads the directory and loads the state while this one prepares TLS and opens the
            // ports.
            node.lifecycle.inspectAhead();
            node.security().loadKeys();
            node.raftPort.open();
            node.startHttp();
            node.healthTime.every(IDLE_HEALTH_INTERVAL, node::reportIdleHealth);
            node.securityTime.every(NodeSecurity.RELOAD_INTERVAL, node::reloadSecurityFiles);
            started = true;
            return node;
        } finally {
            if (!started) {
                node.close();
            }
        }
    }

    private DataDirectory openDirectory(NodeOptions options) throws StartRefused {
        try {
            return DataDirectory.open(ConfiguredLimits.directory(config), options.stores(), healthTime);
        } catch (DirectoryRefused refused) {
            throw new StartRefused(refused.getMessage(), refused);
        }
    }

    private void recordOwner() throws StartRefused {
        try {
            config.directoryOwner().ifPresent(owner -> owner.write(config.dataDirectory()));
        } catch (StoreFault unwritable) {
            throw new StartRefused(unwritable.getMessage(), unwritable);
        }
    }

    private NodeLifecycle newLifecycle(NodeOptions options, DataDirectory directory, PeerNetwork network) {
        return new NodeLifecycle(
                new LifecycleSettings(
                        config.clusterId(),
                        config.self(),
                        config.members(),
                        config.lifecycle().bootstrap(),
                        config.electionTimeout(),
                        RunningBuild.VERSION,
                        RunningBuild.ID,
                        options.supportedLevel(),
                        options.listenBeforeFounding()),
                new NodeLifecycle.Ports(
                        directory,
                        new ConfiguredBackup(config.lifecycle().restoreFrom()),
                        network.calls(),
                        new Host(),
                        lifecycleTime,
                        lifecycleTime,
                        UUID::randomUUID));
    }

    private void startHttp() throws StartRefused {
        if (config.httpPort() == 0) {
            return;
        }
        try {
            HttpEndpoint http = HttpEndpoint.start(
                    new InetSocketAddress(config.bindAddress(), config.httpPort()),
                    Stream.of(
                                    nodeRoutes(),
                                    consoleRoutes(),
                                    TokenRoutes.of(security().access.tokenFile()))
                            .flatMap(List::stream)
                            .toList(),
                    HttpLimits.DEFAULT.withConnections(
                            OpenFiles.ofProcess(config.sockets().selectorThreads())
                                    .httpConnections()),
                    context.security().http());
            toClose.push(http::close);
        } catch (IOException taken) {
            throw new StartRefused(
                    "raft.httpPort: cannot listen on " + config.bindAddress() + ":" + config.httpPort() + ": "
                            + taken.getMessage(),
                    taken);
        }
    }

    private List<Route> nodeRoutes() {
        String listed = config.members().stream()
                .map(member -> member.remoting().toString())
                .collect(Collectors.joining(";"));
        return NodeRoutes.of(
                () -> runtime()
                        .map(running -> running.parts().watchdog.health())
                        .orElse(Health.LIVE),
                this::readiness,
                this::strictReadiness,
                () -> runtime().map(running -> running.parts().registry.text()).orElseGet(NodeGauges::withoutRuntime),
                () -> runtime().map(running -> running.parts().addresses.text()).orElse(listed),
                context.admin());
    }

    private List<Route> consoleRoutes() {
        AdminRequest listMembers = AdminRequest.newBuilder()
                .setListMembers(ListMembers.getDefaultInstance())
                .build();
        return Console.routes(new Console.Node(
                config.self(),
                RunningBuild.VERSION,
                this::readiness,
                () -> administer(listMembers),
                () -> runtime().filter(NodeRuntime::isServing).map(NodeRuntime::console),
                healthTime,
                healthTime));
    }

    private CompletionStage<AdminReply> administer(AdminRequest request) {
        Optional<String> obstacle = switch (request.getCommandCase()) {
            case ADD_MEMBER ->
                security()
                        .whyPeersAreImpossible()
                        .map(why -> "no other node could join, because " + why)
                        .or(() -> runtime()
                                .flatMap(running -> running.parts().takeover.trouble())
                                .map(why -> "node " + config.self().id() + " accepts no other member yet, because "
                                        + why + "; wait until ns check-takeover says yes"));
            case FINALIZE_UPGRADE ->
                security().upgradeObstacles().stream()
                        .findFirst()
                        .map(why -> "finalizing would separate the nodes, because " + why);
            default -> Optional.empty();
        };
        if (obstacle.isPresent()) {
            return AdminReplies.now(AdminResult.REFUSED, obstacle.get());
        }
        return switch (request.getCommandCase()) {
            case BEGIN_BACKUP -> whileServing(parts -> parts.backups.begin(request.getBeginBackup()));
            case READ_BACKUP -> whileServing(parts -> parts.backups.read(request.getReadBackup()));
            case EXPECT_BACKUPS -> whileServing(parts -> parts.backupRecords.expect());
            case RECORD_BACKUP -> whileServing(parts -> parts.backupRecords.recordWritten());
            default ->
                raftPort.waitingFor()
                        .map(why -> AdminReplies.now(AdminResult.UNAVAILABLE, why))
                        .orElseGet(() -> lifecycle.administer(request));
        };
    }

    private CompletionStage<AdminReply> whileServing(Function<NodeAssembly, CompletionStage<AdminReply>> command) {
        return runtime()
                .filter(NodeRuntime::isServing)
                .map(running -> command.apply(running.parts()))
                .orElseGet(() -> AdminReplies.now(
                        AdminResult.UNAVAILABLE,
                        "this node is not serving: " + readiness().why()));
    }

    /** Completes when the remoting port is first open, or exceptionally when the node is closed before that. */
    public CompletionStage<Void> serving() {
        return serving;
    }

    /** Reports whether brokers and clients should use this node, and if not, why. */
    public Readiness readiness() {
        return runtime()
                .map(NodeRuntime::readiness)
                .orElseGet(() -> new Readiness(
                        false,
                        closed.get() ? "stopping" : raftPort.waitingFor().orElseGet(this::whyLifecycleWaits),
                        Leadership.NONE.role().name(),
                        0,
                        "",
                        0));
    }

    /** A peer with which TLS fails looks to the lifecycle as if it were down, so that cause comes first. */
    private String whyLifecycleWaits() {
        return Stream.concat(
                        security().peerProblems().stream(),
                        Stream.of(lifecycle.status().waitingFor()))
                .collect(Collectors.joining("; "));
    }

    /** Reports whether a rolling restart may go on to the next node. */
    private Readiness strictReadiness() {
        Readiness now = readiness();
        boolean caughtUp = runtime()
                .filter(running -> running.parts().memberState.hasCaughtUp())
                .isPresent();
        return (caughtUp && now.isFullyReady()) || !now.ready()
                ? now
                : new Readiness(
                        false,
                        now.isFullyReady()
                                ? "this node serves its stored state, but has not caught up with a leader since its start"
                                : now.why(),
                        now.role(),
                        now.term(),
                        now.leader(),
                        now.appliedIndex());
    }

    /** Returns whether the node can do nothing until other nodes start or the operator acts. */
    boolean waitsForOthers() {
        return raftPort.waitingFor().isPresent() || lifecycle.status().waitsForOthers();
    }

    /** The listener is called after each round of health checks, and so also learns that checks still run. */
    void onHealthCheck(Consumer<Health> listener) {
        healthListeners.add(listener);
    }

    NodeSecurity security() {
        return context.security();
    }

    void reloadSecurityFiles() {
        if (!closed.get()) { // or it could write to a directory that is no longer locked
            security().reload(this::countReload);
        }
    }

    private void countReload(ServerTls.Look look) {
        runtime().map(running -> running.parts().metrics).ifPresent(metrics -> {
            switch (look) {
                case RENEWED -> metrics.certificateRenewed();
                case REFUSED -> metrics.certificateRefused();
                case UNCHANGED -> {}
            }
        });
    }

    private void reportIdleHealth() {
        if (runtime().filter(NodeRuntime::isWatched).isEmpty()) {
            reportHealth(Health.LIVE);
        }
    }

    private void reportHealth(Health health) {
        synchronized (healthListeners) {
            healthListeners.forEach(listener -> listener.accept(health));
        }
    }

    /** Returns the runtime that runs or is starting. */
    Optional<NodeRuntime> runtime() {
        return Optional.ofNullable(latest).filter(runtime -> !runtime.hasStopped());
    }

    /**
     * Stops accepting connections, answers pending requests, transfers leadership and stops all components. Blocks
     * until that is done. A second call does nothing.
     */
    @Override
    public void close() {
        close(RemotingPort::drainAndClose);
    }

    /** Stops the node, with {@code closeServers} deciding what happens to the open connections. */
    void close(Consumer<List<RpcServer>> closeServers) {
        if (closed.getAndSet(true)) {
            return;
        }
        serving.completeExceptionally(new IllegalStateException("the node is closed"));
        toClose.push(() -> runtime().ifPresent(running -> running.close(closeServers)));
        toClose.push(lifecycle::close);
        Closing.inReverseOrder(toClose);
    }

    /** Reports a fatal error on a new thread, as the handler closes the node and waits for the lifecycle's thread. */
    static void end(FatalErrorHandler fatal, String reason, Throwable cause) {
        DaemonThreads.startOrRun("raftns-fault", () -> fatal.fault(reason, cause));
    }

    private final class Host implements NodeHost {
        @Override
        public RaftRuntime start(DiskState disk) throws CannotRun {
            Optional<String> alone = security().whyPeersAreImpossible();
            if (alone.isPresent() && disk.membership().members().size() > 1) {
                throw new CannotRun("the cluster has other members, but " + alone.get());
            }
            DiskProbe probe = new DiskProbe(config.dataDirectory());
            Optional<String> unwritable = probe.whyUnwritable(0);
            if (unwritable.isEmpty()) {
                try {
                    restoreOwner();
                    security().restoreToken();
                    return start(disk, unwritable);
                } catch (CannotRun failed) {
                    unwritable = Optional.of(probe.explain(failed.getMessage()).orElseThrow(() -> failed));
                }
            }
            return start(disk, unwritable);
        }

        /** Writes the file of the owner again, as the directory may have been lost and healed since the start. */
        private void restoreOwner() throws CannotRun {
            try {
                recordOwner();

            } catch (StartRefused unwritable) {
                throw new CannotRun(
                        config.dataDirectory() + " cannot be written: " + unwritable.getMessage(), unwritable);
            }
        }

        private RaftRuntime start(DiskState disk, Optional<String> whyReadOnly) throws CannotRun {
            NodeRuntime runtime = new NodeRuntime(new NodeAssembly(context, disk), whyReadOnly);
            runtime.parts().watchdog.onCheck(NameServerNode.this::reportHealth);
            latest = runtime;
            runtime.start();
            runtime.serving().thenRun(() -> serving.complete(null));
            return runtime;
        }

        @Override
        public void refuse(CannotRun reason) {
            end(fatal, reason.getMessage(), new StartRefused(reason.getMessage(), reason));
        }

        @Override
        public void fail(Throwable cause) {
            if (latest == null && (cause instanceof StoreFault || cause instanceof StateFault)) {
                refuse(new CannotRun("node " + config.self().id() + " cannot start: " + cause.getMessage(), cause));
            } else {
                end(fatal, cause.toString(), cause);
            }
        }
    }

    /** Verifies the backup file that {@code raft.restoreFrom} names, if it names one. */
    private record ConfiguredBackup(Optional<Path> file) implements BackupSource {
        @Override
        public boolean isConfigured() {
            return file.isPresent();
        }

        @Override
        public BackupSummary verify() throws CannotRun {
            try {
                BackupHeader header = BackupFile.verify(file.orElseThrow());
                return new BackupSummary(header.checksum(), header.historyId(), header.featureLevel());
            } catch (BackupUnreadable unreadable) {
                throw new CannotRun("raft.restoreFrom: " + unreadable.getMessage(), unreadable);
            }
        }
    }
}
