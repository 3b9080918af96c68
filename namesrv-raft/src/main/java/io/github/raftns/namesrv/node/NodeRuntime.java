package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.replication.RaftGroup;
import io.github.raftns.namesrv.replication.ReplicationNotStarted;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.lifecycle.CannotRun;
import io.github.raftns.namesrv.replication.lifecycle.LifecycleStatus;
import io.github.raftns.namesrv.replication.lifecycle.RaftRuntime;
import io.github.raftns.namesrv.replication.lifecycle.RaftStatus;
import io.github.raftns.namesrv.replication.lifecycle.StorageState;
import io.github.raftns.namesrv.request.health.DiskSyncMonitor;
import io.github.raftns.namesrv.server.console.Console;
import io.github.raftns.namesrv.server.console.MemberRequests;
import io.github.raftns.namesrv.server.http.Readiness;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.MembershipText;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.client.ConnectionCache;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.StoreSnapshot;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs Raft and everything that serves from it on one intact data directory: starts the components in order, and stops
 * them in reverse order.
 *
 * <p>{@link NodeAssembly} creates the components. {@link StartupGate} decides when the {@link RemotingPort} opens.
 *
 * <p>A runtime is started once and stopped once. {@link #readiness} may be called on any thread.
 */
final class NodeRuntime implements RaftRuntime {
    private static final Logger LOG = LoggerFactory.getLogger(NameServerNode.class); // where operators find the events

    private static final Duration CONTACT_SAVE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SPACE_CHECK_INTERVAL = Duration.ofSeconds(2);

    private final NodeConfig config;
    private final NodeAssembly parts;
    private final RemotingPort port;
    private final boolean readOnly;
    private final StartupGate startup;
    private final Console.Serving console;
    private final Deque<Runnable> toClose = new ArrayDeque<>(); // owned by the thread that starts or closes
    private volatile boolean watched;

    private volatile boolean stopped;

    /**
     * Takes ownership of components that have not been started.
     *
     * @param whyReadOnly present if the directory takes no writes, so that Raft is not to start
     */
    NodeRuntime(NodeAssembly parts, Optional<String> whyReadOnly) {
        this.readOnly = whyReadOnly.isPresent();
        whyReadOnly.ifPresent(parts.storage::markUnwritable);
        this.config = parts.config;
        this.parts = parts;
        this.port = new RemotingPort(parts, parts.context.fatal());
        this.startup = new StartupGate(parts, port);
        this.console = new Console.Serving(
                parts.views::view,
                parts.core.lostBrokers(),
                parts.core.topicRemovals(),
                parts.leaderAge,
                parts.core.clients()::brokerVersions,
                new MemberRequests(
                        new ConnectionCache(parts.memberClient, parts.time),
                        config.self(),
                        () -> parts.leadership.current().leader(),
                        parts.members::joined),
                parts.metrics::lookupCount,
                parts.metrics::registrationCount);
        parts.registry.beforeFirstScrape(() -> NodeGauges.register(parts, this::readiness));
    }

    /**
     * Loads the state and joins the Raft group, without waiting to catch up.
     *
     * @throws CannotRun with the reason; nothing is left running then
     */
    void start() throws CannotRun {
        try {
            startComponents();
        } finally {
            if (!watched) {
                stop();
            }
        }
    }

    private void startComponents() throws CannotRun {
        parts.closeActions().forEach(toClose::push);
        startReplication();
        parts.space.check(); // a node that is short of disk space reports it from the start
        parts.registerHealthChecks();
        startPeriodicTasks();
        toClose.push(parts.takeover::close);
        toClose.push(startup.start()::cancel);
        toClose.push(parts.diskTime.every(SPACE_CHECK_INTERVAL, parts.space::check)::cancel);
        toClose.push(parts.diskTime.every(StorageWatch.INTERVAL, parts.storage::check)::cancel);
        toClose.push(parts.diskTime.every(DiskSyncMonitor.INTERVAL, parts.syncs::check)::cancel);
        // The watchdog starts last and stops first, so that it never reports a closing component as stuck.
        toClose.push(parts.watchdog.start(parts.watchdogTime)::cancel);
        watched = true;
    }

    private void startReplication() throws CannotRun {
        // Listen before replication starts: a listener is not told of earlier changes.
        parts.leadership.onChange(this::leadershipChanged);
        toClose.push(parts.compared::close); // closed after replication, whose apply thread adds handles until it stops
        ViewPublisher publisher = new ViewPublisher(
                parts.views, parts.compared, parts.notifier, parts.core, parts.storage, parts.context);
        try {
            if (readOnly) {
                parts.replication.startReadOnly(publisher);
            } else {
                parts.replication.start(
                        publisher, parts.core.proposals(), parts.core.liveness(), parts.core.failover());
            }
        } catch (ReplicationNotStarted refused) {
            throw new CannotRun(refused.getMessage(), refused);
        }
        toClose.push(parts.replication::close);
        toClose.push(parts.backups::close);
    }

    private void startPeriodicTasks() {
        toClose.push(parts.core.start()::cancel);
        toClose.push(parts.addresses.start(parts.time)::cancel);
        toClose.push(parts.diskTime.every(CONTACT_SAVE_INTERVAL, this::saveLeaderContact)::cancel);
        toClose.push(parts.initialSettings(parts.memberState::hasCaughtUp).start()::cancel);
    }

    /** Completes when the remoting port is open, or exceptionally when the runtime is stopped first. */
    CompletionStage<Void> serving() {
        return port.opened();
    }

    boolean isServing() {
        return port.hasOpened() && !port.isClosed();
    }

    Readiness readiness() {
        Leadership leadership = parts.leadership.current();
        Optional<String> notReady = whyNotReady();
        return new Readiness(
                notReady.isEmpty() || isNeededForLookups(),
                notReady.orElse(""),
                leadership.role().name(),
                leadership.term().number(),
                leadership.leader().map(leader -> leader.id().value()).orElse(""),
                parts.views.view().at().index().value());
    }

    /**
     * Returns whether the node should get lookups although it cannot write. While no leader is reachable, it answers
     * them as well as any other node, and a load balancer must not drop all nodes.
     */
    private boolean isNeededForLookups() {
        return isServing()
                && !(storage() instanceof StorageState.Writable)
                && !parts.memberState.status().leaderReachable()
                && parts.space.whyNotReady().isEmpty();
    }

    private Optional<String> whyNotReady() {
        if (port.isClosed()) {
            return Optional.of("stopping");
        }
        return port.hasOpened() ? parts.whyNotReady() : Optional.of(startup.waitingFor());
    }

    Console.Serving console() {
        return console;
    }

    NodeAssembly parts() {
        return parts;
    }

    /** Returns whether the watchdog checks this runtime's threads now. */
    boolean isWatched() {
        return watched;
    }

    boolean hasStopped() {
        return stopped;
    }

    @Override
    public StorageState storage() {
        return parts.storage.state();
    }

    @Override
    public Optional<String> saveState(String damage) {
        try (StoreSnapshot rows = parts.replication.stateSnapshot()) {
            parts.context.directory().saveState(damage, rows);
        } catch (StoreFault failed) {
            return Optional.of(failed.getMessage());
        }
        parts.security.restoreToken(); // "ns recover" needs it
        return Optional.empty();
    }

    @Override
    public RaftStatus status() {
        if (readOnly) {
            return new RaftStatus(
                    false,
                    0,
                    RaftConfiguration.NONE,
                    parts.disk.lastLog(),
                    0,
                    parts.disk.membership(),
                    LogPosition.NONE);
        }
        // Leadership first: a leader has applied all earlier entries, so what is read afterwards is current.
        boolean leading = parts.replication.isConfirmedLeader();
        RouteView view = parts.views.view();
        RaftGroup group = parts.replication.group();
        return new RaftStatus(
                leading,
                parts.leadership.current().term().number(),
                group.configuration(),
                group.lastLog(),
                view.at().index().value(),
                view.configuration().membership(),
                group.held(new LogPosition(
                        view.at().term().number(), view.at().index().value())));
    }

    @Override
    public Optional<StateDigest> digestAt(long index) {
        return index > 0 ? parts.replication.digests().at(new LogIndex(index)) : Optional.empty();
    }

    @Override
    public void announce(Map<Peer, Member> peers) {
        if (!readOnly) {
            parts.replication.announce(peers);
        }
    }

    @Override
    public void update(LifecycleStatus status) {
        parts.memberState.update(status);
    }

    @Override
    public CompletionStage<Outcome> propose(ChangeMembership change, Optional<String> requester) {
        String text = MembershipText.of(parts.views.view().configuration().membership(), change.next());
        Origin origin = requester
                .map(address -> new Origin(parts.time.millis(), address, text))
                .orElseGet(() -> parts.originAtThisNode(text));
        return parts.replication.proposer().propose(change, origin);
    }

    @Override
    public CompletionStage<Void> reconfigure(RaftConfiguration target) {
        return parts.replication
                .group()
                .reconfigure(target, () -> propose(new ChangeMembership(parts.members.membership()), Optional.empty()));
    }

    @Override
    public void transferLeadership(Peer successor) {
        LOG.info(
                "transferring the leadership to node {}: {}",
                successor.id(),
                parts.replication.group().transferLeadership(successor));
    }

    @Override
    public void standForElection() {
        parts.replication.group().standForElection();
    }

    @Override
    public void stop() {
        close(RemotingPort::drainAndClose);
    }

    /** Stops the runtime, with {@code closeServers} deciding what happens to the open connections. */
    void close(Consumer<List<RpcServer>> closeServers) {
        if (port.close(closeServers)) {
            try {
                Closing.inReverseOrder(toClose);
            } finally {
                watched = false;
                stopped = true;
            }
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
        parts.context.clusterChanged().run();
    }

    /**
     * Saves the time of the last leader contact. It saves nothing before the node has caught up, because only then does
     * that time tell the age of the node's state.
     */
    private void saveLeaderContact() {
        OptionalLong age = parts.replication.leaderContact().ageMillis();
        if (parts.memberState.hasCaughtUp()
                && age.isPresent()
                && age.getAsLong() < CONTACT_SAVE_INTERVAL.toMillis() * 2) {
            parts.leaderContactFile.write(parts.time.millis() - age.getAsLong());
        }
    }
}
