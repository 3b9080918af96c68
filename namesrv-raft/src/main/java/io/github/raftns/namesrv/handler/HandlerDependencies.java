package io.github.raftns.namesrv.handler;

import io.github.raftns.namesrv.access.AccessControl;
import io.github.raftns.namesrv.admission.AdmissionController;
import io.github.raftns.namesrv.command.EventHistory;
import io.github.raftns.namesrv.controller.PendingTables;
import io.github.raftns.namesrv.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.health.EventLoopLagMonitor;
import io.github.raftns.namesrv.health.IsolationMonitor;
import io.github.raftns.namesrv.health.NodeCondition;
import io.github.raftns.namesrv.health.PauseDetector;
import io.github.raftns.namesrv.inspect.RefusedReports;
import io.github.raftns.namesrv.leadership.LeaderAge;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.liveness.BrokerActivity;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.read.ReadBarrier;
import io.github.raftns.namesrv.read.StateAudit;
import io.github.raftns.namesrv.registration.DeletionHolds;
import io.github.raftns.namesrv.request.ClusterAdministration;
import io.github.raftns.namesrv.request.NodeInfo;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.namesrv.watch.WatchManager;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Lists the components of a node from which {@link HandlerWiring} builds the request handlers. No other class reads it.
 *
 * @param condition supplies this node's health; must be cheap and callable from any thread
 * @param events opens the history of events, which the caller closes
 */
public record HandlerDependencies(
        NodeInfo nodeInfo,
        NodeConfiguration configuration,
        RouteViewHolder views,
        LeadershipWatch leadership,
        LeaderAge leaderAge,
        Supplier<NodeCondition> condition,
        AccessControl access,
        ClusterAdministration admin,
        WriteSubmitter submitter,
        PendingTables pendingTables,
        ReadBarrier readBarrier,
        BrokerActivity liveness,
        IsolationMonitor isolation,
        PauseDetector pauseDetector,
        EventLoopLagMonitor eventLoopLag,
        StateAudit audit,
        Supplier<EventHistory> events,
        RefusedReports refusedReports,
        WatchManager watches,
        DeletionHolds deletions,
        RegistrationBodyDecoder decoder,
        AdmissionController admission,
        MonotonicClock clock,
        Timers timers,
        Executor workers,
        NodeMetrics metrics) {}
