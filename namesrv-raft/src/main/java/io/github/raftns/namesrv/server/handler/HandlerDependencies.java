package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.broker.address.AddressVerifier;
import io.github.raftns.namesrv.broker.failover.FailoverService;
import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.broker.proposal.PendingTables;
import io.github.raftns.namesrv.broker.provisional.ProvisionalRoutes;
import io.github.raftns.namesrv.broker.registration.DeletionGrace;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.replication.leadership.LeaderAge;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.request.NodeInfo;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.health.EventLoopLagMonitor;
import io.github.raftns.namesrv.request.health.IsolationMonitor;
import io.github.raftns.namesrv.request.health.PauseDetector;
import io.github.raftns.namesrv.server.watch.WatchManager;
import io.github.raftns.namesrv.state.inspect.ConflictingBrokers;
import io.github.raftns.namesrv.state.inspect.LostBrokers;
import io.github.raftns.namesrv.state.inspect.RefusedReports;
import io.github.raftns.namesrv.state.inspect.TopicRemovals;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Lists the components of a node from which {@link HandlerWiring} builds the request handlers. No other class reads it.
 *
 * @param events opens the history of events, which the caller closes
 * @param controllerAddress where brokers dial this node's controller port, if it has one
 */
public record HandlerDependencies(
        NodeInfo nodeInfo,
        Administration administration,
        RouteViewHolder views,
        LeadershipWatch leadership,
        LeaderAge leaderAge,
        WriteSubmitter submitter,
        PendingTables pendingTables,
        ReadBarrier readBarrier,
        BrokerActivity liveness,
        IsolationMonitor isolation,
        PauseDetector pauseDetector,
        EventLoopLagMonitor eventLoopLag,

        Supplier<EventHistory> events,
        RefusedReports refusedReports,
        Supplier<List<ConflictingBrokers>> nameConflicts,
        LostBrokers lostBrokers,
        TopicRemovals topicRemovals,
        FailedLookups failedLookups,
        WatchManager watches,
        DeletionGrace deletions,
        RegistrationBodyDecoder decoder,
        AdmissionControl admission,
        MonotonicClock clock,
        Timers timers,
        Executor workers,
        NodeMetrics metrics,
        Optional<ProvisionalRoutes> provisional,
        AddressVerifier addresses,
        Optional<HostPort> controllerAddress,
        FailoverService failover) {}
