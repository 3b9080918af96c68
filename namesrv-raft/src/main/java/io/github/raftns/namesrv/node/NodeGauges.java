package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.config.NodeConfig;
import io.github.raftns.namesrv.http.Readiness;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.RaftReplication;
import io.github.raftns.namesrv.view.RouteViewHolder;
import java.time.Instant;
import java.util.function.Supplier;

/**
 * Registers the gauges that a node exports on {@code /metrics}; its counters are in {@link NodeMetrics}. Both are
 * listed in docs/reference/metrics.md. A gauge is read on an HTTP thread, so it must be cheap and must not block.
 */
final class NodeGauges {
    private NodeGauges() {}

    static void register(NodeAssembly parts, Supplier<Readiness> readiness) {
        registerRaft(parts.metrics, parts);
        registerMembership(parts.metrics, parts);
        registerState(parts.metrics, parts.views, parts.config);
        registerHealth(parts.metrics, parts, readiness);
        registerLoad(parts.metrics, parts);
    }

    /** Returns the metrics of a node that runs no replica, in the text format of Prometheus. */
    static String withoutReplica() {
        return "# TYPE raftns_live gauge\nraftns_live 1.0\n# TYPE raftns_ready gauge\nraftns_ready 0.0\n";
    }

    private static void registerMembership(NodeMetrics metrics, NodeAssembly parts) {
        metrics.gauge("raftns.feature.level", "The cluster's feature level", () -> parts.members
                .membership()
                .featureLevel());
        metrics.gauge(
                "raftns.members",
                "Members of the cluster, replicas included",
                () -> parts.members.membership().members().size());
        metrics.gauge(
                "raftns.alarms",
                "Nodes with another state digest, and other histories of this cluster that have a leader",
                () -> parts.memberState.status().alarms().size());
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
                "raftns.term",
                "Current Raft term",
                () -> leadership.current().term().number());
        metrics.gauge(
                "raftns.leader", "1 on the leader", () -> leadership.current().isLeader() ? 1 : 0);
        metrics.gauge(
                "raftns.leader.age.millis",
                "Time since this node last exchanged messages with a leader and was caught up; -1 if never",
                parts.leaderAge::millis);
        metrics.gauge(
                "raftns.snapshot.index",
                "Last index in the latest snapshot taken since the start; 0 if none",
                () -> replication.takenSnapshot().index().value());
        metrics.gauge("raftns.snapshot.bytes", "Size of the latest snapshot taken since the start", () -> replication
                .takenSnapshot()
                .bytes());
        metrics.gauge(
                "raftns.snapshot.millis",
                "Time that the latest snapshot took",
                () -> replication.takenSnapshot().took().toMillis());
    }

    private static void registerState(NodeMetrics metrics, RouteViewHolder views, NodeConfig config) {
        metrics.gauge("raftns.brokers", "Registered brokers", () -> views.view().brokerCount());
        metrics.gauge("raftns.topics", "Topics", () -> views.view().topicCount());
        metrics.gauge("raftns.table.bytes", "Size of the replicated state, as the quota counts it", () -> views.view()
                .weightBytes());
        metrics.gauge("raftns.table.limit.bytes", "The value of raft.tableBytesMax", config::tableBytesMax);
        metrics.gauge("raftns.write.masks", "Broker names whose write permission is wiped", () -> views.view()
                .maskCount());
        metrics.gauge("raftns.sessions", "Open write sessions of native clients", () -> views.view()
                .sessionCount());
    }

    private static void registerHealth(NodeMetrics metrics, NodeAssembly parts, Supplier<Readiness> readiness) {
        metrics.gauge(
                "raftns.ready",
                "1 while /readyz answers 200; a node that is short of disk space shows 0 but still serves lookups",
                () -> readiness.get().ready() ? 1 : 0);
        metrics.gauge(
                "raftns.live",
                "1 while /livez answers 200: no vital thread is stuck",
                () -> parts.watchdog.health().live() ? 1 : 0);
        metrics.gauge(
                "raftns.isolated",
                "1 while this node has had no leader for raft.maxStaleness",
                () -> parts.isolation.isIsolated() ? 1 : 0);
        metrics.gauge("raftns.addresses.listed", "Nodes on this node's address list", parts.addresses::size);
        metrics.gauge(
                "raftns.space.free.bytes",
                "Free space in the data directory; -1 while unknown",
                parts.space::freeBytes);
        metrics.gauge(
                "raftns.space.least.bytes", "The value of raft.minFreeBytes", parts.config.health()::minFreeBytes);
        metrics.gauge(
                "raftns.tls.certificate.until",
                "Expiry of the TLS certificate in Unix seconds; 0 while there is none",
                () -> parts.tls.notAfter().map(Instant::getEpochSecond).orElse(0L));
    }

    private static void registerLoad(NodeMetrics metrics, NodeAssembly parts) {
        metrics.gauge(
                "raftns.watched.topics", "Topics named by watches, plus one for each watch", parts.watches::weight);
        metrics.gauge("raftns.workers.queued", "Tasks waiting for a worker thread", parts.workers::queued);
        metrics.gauge(
                "raftns.desk.registrations",
                "Registrations queued or in progress in the leader's write path",
                parts.controller::inFlight);
    }
}
