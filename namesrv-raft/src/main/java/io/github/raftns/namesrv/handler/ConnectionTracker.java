package io.github.raftns.namesrv.handler;

import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.health.EventLoopLagMonitor;
import io.github.raftns.namesrv.health.IsolationMonitor;
import io.github.raftns.namesrv.health.PauseDetector;
import io.github.raftns.namesrv.liveness.BrokerActivity;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.InFlightRequests;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.namesrv.watch.WatchManager;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;

/** CLASS */
final class ConnectionTracker {
    /** The frames of a connection count as a heartbeat at most this often. Heartbeat reports are no more frequent. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(500);

    private final RouteViewHolder views;
    private final BrokerActivity liveness;
    private final IsolationMonitor isolation;
    private final PauseDetector pauseDetector;
    private final EventLoopLagMonitor eventLoopLag;
    private final WatchManager watches;
    private final MonotonicClock clock;
    private final InFlightRequests abandonedRegistrations;

    ConnectionTracker(
            RouteViewHolder views,
            BrokerActivity liveness,
            IsolationMonitor isolation,
            PauseDetector pauseDetector,
            EventLoopLagMonitor eventLoopLag,
            WatchManager watches,
            MonotonicClock clock,
            InFlightRequests abandonedRegistrations) {
        this.views = views;
        this.liveness = liveness;
        this.isolation = isolation;
        this.pauseDetector = pauseDetector;
        this.eventLoopLag = eventLoopLag;
        this.watches = watches;
        this.clock = clock;
        this.abandonedRegistrations = abandonedRegistrations;
    }

    void opened(Peer peer) {
        isolation.opened(peer);
    }

    /** Counts a request of any kind as a heartbeat, if exactly one broker has registered on its connection. */
    void requestReceived(Peer peer) {
        BrokerConnection connection = BrokerConnection.find(peer);
        if (connection != null) {
            recordHeartbeat(connection);
        }
    }

    private void recordHeartbeat(BrokerConnection connection) {
        BrokerConnection.Registered registered =
                connection.takeDueHeartbeat(clock.nanoTime(), HEARTBEAT_INTERVAL.toNanos());
        if (registered != null) {
            MemberRecord member = views.view().member(registered.broker());
            if (member != null && member.epoch().equals(registered.epoch())) {
                liveness.recordHeartbeat(registered.broker(), registered.epoch());
            }
        }
    }

    void closed(Peer peer, Ending ending) {
        isolation.closed(peer);
        watches.closed(peer);
        BrokerConnection connection = BrokerConnection.find(peer);
        if (connection != null) {
            boolean suggestsFailure = suggestsFailure(connection, ending);
            connection.markClosed(abandonedRegistrations, suggestsFailure);
            liveness.closed(peer.connectionId(), suggestsFailure);
        }
    }

    /**
     * Whether the end of the connection may mean the end of its brokers (design D11). It does not where they had reason
     * to give this node up: no answer for too long, a late or bad one shortly before, a standstill, an event loop that
     * is seconds behind, or a node that hears no leader and may be the one that is cut off. Nor does it ever of native
     * brokers, which change nodes as they see fit: one that ends without a goodbye is found by its silence.
     */
    private boolean suggestsFailure(BrokerConnection connection, Ending ending) {
        return ending.byPeer()
                && !connection.isNative()
                && !connection.replies().hasRecentFailure(clock.nanoTime())
                && !pauseDetector.isRecent()
                && !eventLoopLag.wasLateRecently()
                && !isolation.isLeaderSilent();
    }
}
