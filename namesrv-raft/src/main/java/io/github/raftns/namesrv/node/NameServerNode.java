package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.config.NodeConfig;
import io.github.raftns.namesrv.health.EventLoopLagMonitor;
import io.github.raftns.namesrv.health.IsolationMonitor;
import io.github.raftns.namesrv.health.Watchdog;
import io.github.raftns.namesrv.http.HttpEndpoint;
import io.github.raftns.namesrv.http.Readiness;
import io.github.raftns.namesrv.leadership.Leadership;
import io.github.raftns.namesrv.replication.RaftReplication;
import io.github.raftns.namesrv.replication.ReplicationNotStarted;
import io.github.raftns.namesrv.replication.peer.LinkFilter;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one node: starts its components in order, joins the Raft group, and stops everything in reverse order.
 *
 * <p>{@link NodeAssembly} creates the components. {@link StartupGate} decides when the {@link RemotingPort} opens;
 * until then brokers and clients cannot connect, so they ask another node.
 *
 * <p>A node is started once and closed once. {@link #readiness} may be called on any thread.
 */
public final class NameServerNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NameServerNode.class);

    private static final Duration CONTACT_SAVE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SPACE_CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration CERTIFICATE_CHECK_INTERVAL = Duration.ofSeconds(1);

    private final NodeConfig config;
    private final FatalErrorHandler fatal;
    private final NodeAssembly parts;
    private final RemotingPort port;
    private final StartupGate startup;
    private final Deque<Runnable> toClose = new ArrayDeque<>(); // owned by the thread that starts or closes

    /** Receives the errors after which a node must not continue. */
    public interface FatalErrorHandler {
        /** Called at most once, on a thread that may end the process. */
        void fault(String reason, Throwable cause);
    }

    private NameServerNode(NodeAssembly parts, FatalErrorHandler fatal) {
        this.config = parts.config;
        this.fatal = fatal;
        this.parts = parts;
        this.port = new RemotingPort(parts, fatal);
        this.startup = new StartupGate(parts, port);
        NodeGauges.register(parts, this::readiness);
    }

    /**
     * Starts a node without waiting for it to catch up; {@link #serving} completes when its remoting port is open.
     *
     * @param config a configuration whose data directory exists and belongs to this node
     * @throws StartRefused with the reason; nothing is left running then
     */
    public static NameServerNode start(NodeConfig config, UUID clusterId, FatalErrorHandler fatal) throws StartRefused {
        return start(
                new NodeAssembly(config, clusterId, LinkFilter.OPEN, RocksStore.opener(RocksSettings.defaults())),
                fatal);
    }

    /** Starts a node from components that have not been started, and takes ownership of them. */
    static NameServerNode start(NodeAssembly parts, FatalErrorHandler fatal) throws StartRefused {
        NameServerNode node = new NameServerNode(parts, fatal);
        boolean started = false;
        try {
            node.startComponents();
            started = true;
            return node;
        } finally {
            if (!started) {
                node.close();
            }
        }
    }

    private void startComponents() throws StartRefused {
        parts.closeActions().forEach(toClose::push);
        startHttp();
        startReplication();
        parts.space.check(); // a node that is short of disk space reports it from the start
        parts.registerHealthChecks();
        startPeriodicTasks();
        toClose.push(startup.start()::cancel);
        toClose.push(parts.diskTime.every(SPACE_CHECK_INTERVAL, parts.space::check)::cancel);
        // The watchdog starts last and stops first, so that it never reports a closing component as stuck.
        toClose.push(parts.watchdog.start(parts.watchdogTime)::cancel);
    }

    private void startHttp() throws StartRefused {
        if (config.httpPort() == 0) {
            return;
        }
        try {
            HttpEndpoint http = HttpEndpoint.start(
                    new InetSocketAddress(config.bindAddress(), config.httpPort()),
                    parts.watchdog::health,
                    this::readiness,
                    parts.registry::text,
                    parts.addresses::text);
            toClose.push(http::close);
        } catch (IOException taken) {
            throw new StartRefused(
                    "raft.httpPort: cannot listen on " + config.bindAddress() + ":" + config.httpPort() + ": "
                            + taken.getMessage(),
                    taken);
        }
    }

    private void startReplication() throws StartRefused {
        startup.loadingState();
        // Listen before replication starts: a listener is not told of earlier changes.
        parts.leadership.onChange(this::leadershipChanged);
        toClose.push(parts.marked::close); // closed after replication, whose apply thread adds handles until it stops
        try {
            parts.replication.start(
                    new ViewPublisher(parts.views, parts.marked, parts.notifier, parts.watches, fatal),
                    parts.controller,
                    parts.liveness);
        } catch (ReplicationNotStarted refused) {
            throw new StartRefused(refused.getMessage(), refused);
        }
        toClose.push(parts.replication::close);
        startup.stateLoaded();
    }

    private void startPeriodicTasks() {
        toClose.push(parts.liveness.start()::cancel);
        toClose.push(parts.watches.start()::cancel);
        toClose.push(parts.idleSessions.start()::cancel);
        toClose.push(parts.addresses.start(parts.time)::cancel);
        toClose.push(parts.pauses.start(parts.time)::cancel);
        toClose.push(parts.time.every(EventLoopLagMonitor.INTERVAL, parts.loopLag::sample)::cancel);
        toClose.push(parts.time.every(IsolationMonitor.INTERVAL, this::checkIsolation)::cancel);
        toClose.push(parts.diskTime.every(CONTACT_SAVE_INTERVAL, this::saveLeaderContact)::cancel);
        if (parts.tls.hasFiles()) {
            toClose.push(parts.diskTime.every(CERTIFICATE_CHECK_INTERVAL, this::reloadCertificate)::cancel);
        }
        toClose.push(parts.initialSettings(startup::hasCaughtUp).start()::cancel);
    }

    /** Completes when the remoting port is open, or exceptionally when the node is closed first. */
    public CompletionStage<Void> serving() {
        return port.opened();
    }

    /** Reports whether the remoting port is open and the disk has enough free space, and if not, why. */
    public Readiness readiness() {
        Leadership leadership = parts.leadership.current();
        boolean stopping = port.isClosed();
        boolean open = !stopping && port.hasOpened();
        boolean ready = open && parts.space.whyNotReady().isEmpty();
        return new Readiness(
                ready,
                ready
                        ? ""
                        : stopping
                                ? "stopping"
                                : open ? parts.space.whyNotReady().orElse("") : startup.waitingFor(),
                leadership.role().name(),
                leadership.term().number(),
                leadership.leader().map(leader -> leader.id().value()).orElse(""),
                parts.views.view().at().index().value());
    }

    Watchdog watchdog() {
        return parts.watchdog;
    }

    RaftReplication replication() {
        return parts.replication;
    }

    /**
     * Stops accepting connections, answers pending requests, transfers leadership and stops all components. Blocks
     * until that is done. A second call does nothing.
     */
    @Override
    public void close() {
        close(RemotingPort::drainAndClose);
    }

    /** Stops the node, with {@code closeServer} deciding what happens to the open connections. */
    void close(Consumer<RpcServer> closeServer) {
        if (port.close(closeServer)) {
            closeComponents();
        }
    }

    /** Closes in reverse order of start. A component that throws does not keep the others open. */
    private void closeComponents() {
        if (toClose.isEmpty()) {
            return;
        }
        try {
            toClose.pop().run();
        } finally {
            closeComponents();
        }
    }

    private void leadershipChanged(Leadership leadership) {
        LOG.info(
                "event=leadership node={} role={} term={} leader={}",
                config.self().id(),
                leadership.role(),
                leadership.term(),
                leadership.leader().map(leader -> leader.id().value()).orElse("none"));
        startup.leadershipChanged(leadership);
    }

    /** Saves nothing before the node has caught up: only then does the time of contact tell the age of its state. */
    private void saveLeaderContact() {
        OptionalLong age = parts.replication.leaderContact().ageMillis();
        if (startup.hasCaughtUp() && age.isPresent() && age.getAsLong() < CONTACT_SAVE_INTERVAL.toMillis() * 2) {
            parts.leaderContactFile.write(parts.time.millis() - age.getAsLong());
        }
    }

    /** Before the port opens there are no clients to disconnect. */
    private void checkIsolation() {
        if (port.opened().isDone()) {
            parts.isolation.check();
        }
    }

    private void reloadCertificate() {
        switch (parts.tls.lookAgain()) {
            case RENEWED -> parts.metrics.certificateRenewed();
            case REFUSED -> parts.metrics.certificateRefused();
            case UNCHANGED -> {}
        }
    }
}
