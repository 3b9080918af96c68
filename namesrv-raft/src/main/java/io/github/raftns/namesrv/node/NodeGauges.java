package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.metrics.MetricsRegistry;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.RequestKind;
import io.github.raftns.namesrv.node.NodeAssembly.Port;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.replication.RaftReplication;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.request.access.AccessMode;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.namesrv.server.http.Readiness;
import io.github.raftns.namesrv.state.inspect.BrokerUseCount;
import io.github.raftns.namesrv.state.inspect.GroupReport;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.log.NonBlockingAppender;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.wire.BrokerApplications;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Registers the gauges and histograms that a node exports on {@code /metrics}; its counters are in {@link NodeMetrics}.
 * All are listed in docs/reference/metrics.md. A gauge is read on an HTTP thread, so it must be cheap and must not
 * block.
 */
final class NodeGauges {
    private static final String BUILD_HELP = "Always 1; the labels are the version of raftns and a hash of its jars";
    private static final String LIVE_HELP = "1 while /livez answers 200: no vital thread is stuck";
    private static final String READY_HELP =
            "1 while /readyz answers 200; a node that is short of disk space shows 0 but still serves lookups";

    private NodeGauges() {}

    static void register(NodeAssembly parts, Supplier<Readiness> readiness) {
        parts.registry.info("raftns.build", BUILD_HELP, "build", RunningBuild.ID, "version", RunningBuild.VERSION);
        registerRaft(parts.metrics, parts);
        registerMembership(parts.metrics, parts);
        registerState(parts.metrics, parts.views, parts.config);
        registerBrokerTrouble(parts.metrics, parts);
        registerFailover(parts.metrics, parts);
        registerApplications(parts);
        registerBackups(parts.metrics, parts.backupRecords);
        registerHealth(parts.metrics, parts, readiness);
        registerSecurity(parts.metrics, parts.registry, parts.security);
        registerLoad(parts.metrics, parts);
        registerPorts(parts);
        registerDurations(parts.registry, parts);
        FollowerGauges.register(parts);
        parts.replication.raftMetrics().exportTo(parts.registry);
    }

    /** Returns the metrics of a node that has no runtime, in the text format of Prometheus. */
    static String withoutRuntime() {
        return """
                # HELP raftns_build_info %s
                # TYPE raftns_build_info gauge
                raftns_build_info{build="%s",version="%s"} 1
                # HELP raftns_live %s
                # TYPE raftns_live gauge
                raftns_live 1.0
                # HELP raftns_ready %s
                # TYPE raftns_ready gauge
                raftns_ready 0.0
                """.formatted(BUILD_HELP, RunningBuild.ID, RunningBuild.VERSION, LIVE_HELP, READY_HELP);
    }

    private static void registerMembership(NodeMetrics metrics, NodeAssembly parts) {
        metrics.gauge(
                "raftns.feature.level",
                "The cluster's feature level",
                () -> parts.members.membership().featureLevel());
        metrics.gauge(
                "raftns.members",
                "Members of the cluster, replicas included",
                () -> parts.members.membership().members().size());
        metrics.gauge(
                "raftns.voters",
                "Members that vote",
                () -> parts.members.membership().voters().size());
        metrics.gauge(
                "raftns.alarms",
                "Nodes with another state digest, and other histories of this cluster that have a leader",
                () -> parts.memberState.status().alarms().size());
        metrics.gauge(
                "raftns.unreachable",
                "1 if a member that answers this node has been unable to call it for a minute",
                () -> parts.memberState.status().unreachable().isPresent() ? 1 : 0);
    }

    private static void registerRaft(NodeMetrics metrics, NodeAssembly parts) {
        RaftReplication replication = parts.replication;
        LeadershipWatch leadership = parts.leadership;
        metrics.gauge(
                "raftns.applied.index",
                "Index of the last applied entry",
                () -> parts.views.view().at().index().value());
        metrics.gauge("raftns.applied.bytes", "Size of all entries applied since the start", replication::appliedBytes);
        metrics.gauge(
                "raftns.jraft.log.memory.bytes",
                "Size of the log entries that JRaft keeps on the heap",
                replication.raftMetrics()::logMemoryBytes);
        metrics.gauge(
                "raftns.term",
                "Current Raft term",
                () -> leadership.current().term().number());
        metrics.gauge(
                "raftns.leader", "1 on the leader", () -> leadership.current().isLeader() ? 1 : 0);
        metrics.gauge(
                "raftns.leader.age.seconds",
                "Time since this node last exchanged messages with a leader and was caught up; -1 if never",
                () -> secondsOrNever(parts.leaderAge.millis()));
        metrics.gauge(
                "raftns.snapshot.index",
                "Last index in the latest snapshot taken since the start; 0 if none",
                () -> replication.takenSnapshot().index().value());
        metrics.gauge(
                "raftns.snapshot.bytes",
                "Size of the latest snapshot taken since the start",
                () -> replication.takenSnapshot().bytes());
        metrics.gauge(
                "raftns.snapshot.duration.seconds",
                "Time that the latest snapshot took",
                () -> replication.takenSnapshot().took().toNanos() / 1e9);
    }

    private static void registerState(NodeMetrics metrics, RouteViewHolder views, NodeConfig config) {
        metrics.gauge("raftns.brokers", "Registered brokers", () -> views.view().brokerCount());
        metrics.gauge(
                "raftns.brokers.fenced",
                "Registered brokers that are fenced because they are silent",
                () -> views.view().groups().stream()
                        .flatMap(group -> group.replicas().values().stream())
                        .filter(ReplicaRecord::isFenced)
                        .count());
        metrics.gauge("raftns.topics", "Topics", () -> views.view().topicCount());
        metrics.gauge(
                "raftns.table.bytes",
                "Size of the replicated state, as the quota counts it",
                () -> views.view().weightBytes());
        metrics.gauge("raftns.table.limit.bytes", "The value of raft.tableBytesMax", config::tableBytesMax);
        metrics.gauge(
                "raftns.write.masks",
                "Broker names whose write permission is wiped",
                () -> views.view().maskCount());
        metrics.gauge(
                "raftns.sessions",
                "Open write sessions of native clients",
                () -> views.view().sessionCount());
    }

    private static void registerBrokerTrouble(NodeMetrics metrics, NodeAssembly parts) {
        metrics.gauge(
                "raftns.brokers.lost",
                "Brokers that left without unregistering in the last 24 hours, and have not come back",
                () -> parts.core.lostBrokers().of(parts.views.view()).size());
        metrics.gauge(
                "raftns.broker.names.without.master",
                "Broker names of which only slaves are live",
                () -> parts.views.view().groups().stream()
                        .filter(GroupView::lacksMaster)
                        .count());
        metrics.gauge(
                "raftns.routes.provisional",
                "1 while this node routes by what brokers have told it without a quorum",
                () -> parts.core.hasProvisionalRoutes() ? 1 : 0);
        metrics.gauge(
                "raftns.old.wipes",
                "Broker names whose write permission was wiped over an hour ago, without drains",
                () -> parts.views.view().groups().stream()
                        .filter(group -> group.hasOldWipe(parts.time.millis()))
                        .count());
    }

    private static void registerFailover(NodeMetrics metrics, NodeAssembly parts) {
        metrics.gauge(
                "raftns.failover.groups",
                "Broker names whose master is elected",
                () -> parts.views.view().failoverGroups().count());
        metrics.gauge(
                "raftns.failover.groups.held",
                "Failover groups that get no election until they are adopted",
                () -> parts.views
                        .view()
                        .failoverGroups()
                        .filter(FailoverGroup::isHeld)
                        .count());
        // Only the leader counts groups, because a follower may not get the heartbeats of every broker.
        Supplier<GroupReport> ofLeader = () -> new GroupReport(
                parts.leadership.current().isLeader() ? parts.core.failover().groups() : List.of(), parts.views.view());
        metrics.gauge(
                "raftns.failover.groups.without.master",
                "Failover groups without a live master; 0 unless this node leads",
                () -> ofLeader.get().countWithoutMaster());
        metrics.gauge(
                "raftns.failover.groups.without.successor",
                "Failover groups with slaves, of which none is alive and in the SyncStateSet; 0 unless this node leads",
                () -> ofLeader.get().countWithoutSuccessor());
    }

    private static void registerApplications(NodeAssembly parts) {
        Supplier<List<BrokerApplications>> brokers = () -> new BrokerUseCount(parts.views.view())
                .count(parts.core.clients().profiles());
        Function<BrokerApplications, Map<String, String>> labels = broker -> Map.of("broker", broker.getBroker());
        parts.registry.gauges(
                "raftns.broker.applications",
                "Applications whose agent reports to this node that they send to the broker name",
                brokers,
                labels,
                BrokerApplications::getApplications);
        parts.registry.gauges(
                "raftns.broker.avoiding.applications",
                "Applications whose agent reports to this node that they avoid the broker name",
                brokers,
                labels,
                BrokerApplications::getAvoiding);
    }

    private static void registerBackups(NodeMetrics metrics, BackupRecords backups) {
        metrics.gauge(
                "raftns.backup.age.seconds",
                "Time since ns backup last wrote a whole backup of the cluster; -1 if never",
                backups::ageSeconds);
        metrics.gauge(
                "raftns.backup.max.age.seconds",
                "Age at which the last backup is overdue; 0 if no backups are expected",
                backups::maxAgeSeconds);
    }

    private static void registerHealth(NodeMetrics metrics, NodeAssembly parts, Supplier<Readiness> readiness) {
        metrics.gauge("raftns.ready", READY_HELP, () -> readiness.get().ready() ? 1 : 0);
        metrics.gauge("raftns.live", LIVE_HELP, () -> parts.watchdog.health().live() ? 1 : 0);
        metrics.gauge(
                "raftns.isolated",
                "1 while this node has had no leader for raft.maxStaleness",
                () -> parts.core.isolation().isIsolated() ? 1 : 0);
        metrics.gauge(
                "raftns.self.preservation",
                "1 while this leader fences no broker because too many are silent at once",
                () -> parts.core.liveness().selfPreservationOn() ? 1 : 0);
        metrics.gauge(
                "raftns.controller.missing",
                "1 if the configuration sets enableControllerInNamesrv=true, but no raft.controllerPort",
                () -> parts.config.missingController().isPresent() ? 1 : 0);
        metrics.gauge("raftns.addresses.listed", "Nodes on this node's address list", parts.addresses::size);
        metrics.gauge(
                "raftns.space.free.bytes",
                "Free space in the data directory; -1 while unknown",
                parts.space::freeBytes);
        metrics.gauge(
                "raftns.space.least.bytes", "The value of raft.minFreeBytes", parts.config.health()::minFreeBytes);
        metrics.gauge(
                "raftns.disk.sync.seconds",
                "Time of the fastest of the last three probe writes with an fsync in the data directory",
                () -> parts.syncs.syncTime().toNanos() / 1e9);
        metrics.gauge(
                "raftns.tls.certificate.expiry.timestamp.seconds",
                "Expiry of the TLS certificate in Unix seconds; 0 while there is none",
                () -> parts.security
                        .remoting
                        .notAfter()
                        .map(Instant::getEpochSecond)
                        .orElse(0L));
    }

    private static void registerSecurity(NodeMetrics metrics, MetricsRegistry registry, NodeSecurity security) {
        registry.counters(
                "raftns.access.refusals",
                "Requests and Raft connections that were refused, or would be outside the mode audit",
                "result",
                RefusalLog.Result.values(),
                security.refusals::count);
        registry.gauges(
                "raftns.access.mode",
                "1 for the mode of the access policy in use",
                "mode",
                AccessMode.values(),
                mode -> security.access.policy().mode() == mode ? 1 : 0);
        metrics.gauge(
                "raftns.access.policy.refused",
                "1 while the policy file is wrong, and the former policy is in use",
                () -> security.policyRefusal().isPresent() ? 1 : 0);
        metrics.gauge(
                "raftns.raft.plain.links",
                "Peer addresses with a plain Raft connection, in each direction",
                security.peers::plainLinks);
        metrics.gauge(
                "raftns.raft.port.open",
                "1 while the Raft port accepts plain connections, until an upgrade is finalized",
                () -> security.peers.acceptsPlain() ? 1 : 0);
        metrics.gauge(
                "raftns.raft.certificate.expiry.timestamp.seconds",
                "Expiry of the Raft port's certificate in Unix seconds; 0 with a cluster key",
                () -> security.raftCertificateExpiry()
                        .map(Instant::getEpochSecond)
                        .orElse(0L));
    }

    private static void registerLoad(NodeMetrics metrics, NodeAssembly parts) {
        metrics.gauge(
                "raftns.watched.topics",
                "Topics named by watches, plus one for each watch",
                parts.core.watches()::weight);
        metrics.gauge(
                "raftns.connections.limit",
                "Connections that the main port may have, by the limit on open files",
                parts::connectionsMax);
        parts.registry.counter(
                "raftns.log.lines.dropped",
                "Log lines that were dropped because the output did not take them",
                NonBlockingAppender::droppedLines);
        metrics.gauge("raftns.workers.queued", "Tasks waiting for a worker thread", parts.workers::queued);
        metrics.gauge(
                "raftns.registrations.in.flight",
                "Registrations queued or in progress in the leader's write path",
                parts.core.proposals()::inFlight);
    }

    private static void registerPorts(NodeAssembly parts) {
        parts.registry.gauges(
                "raftns.port.connections",
                "Open connections of each port",
                "port",
                Port.values(),
                ofServer(parts, RpcServer::connectionCount));
        parts.registry.gauges(
                "raftns.port.connections.limit",
                "Connections that each port may have; 0 unless it is open",
                "port",
                Port.values(),
                ofServer(parts, RpcServer::connectionsMax));
        parts.registry.counters(
                "raftns.port.requests",
                "Requests that each port has received",
                "port",
                Port.values(),
                ofServer(parts, RpcServer::requestCount));
    }

    private static ToDoubleFunction<Port> ofServer(NodeAssembly parts, ToDoubleFunction<RpcServer> value) {
        return port -> {
            RpcServer server = parts.servers.get(port);
            return server == null ? 0 : value.applyAsDouble(server);
        };
    }

    private static void registerDurations(MetricsRegistry registry, NodeAssembly parts) {
        registry.histograms(
                "raftns.request.duration.seconds",
                "Time from a decoded request to its reply; lookups of one topic are sampled",
                "request",
                RequestKind.values(),
                parts.metrics::requestDurations);
        registry.histogram(
                "raftns.proposal.queue.duration.seconds",
                "Time that a request waited for the thread on which the leader decides about writes",
                parts.core.proposals().queueDurations());
        registry.histogram(
                "raftns.commit.duration.seconds",
                "Time from a proposal of this leader until it was applied here, or its outcome became unknown",
                parts.replication.commitDurations());
        registry.histogram(
                "raftns.log.fsync.duration.seconds",
                "Time to write one batch of entries to the Raft log and sync it",
                parts.replication.fsyncDurations());
    }

    private static double secondsOrNever(long ageMillis) {
        return ageMillis < 0 ? -1 : ageMillis / 1e3;
    }
}
