package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.request.health.EventLoopLagMonitor;
import io.github.raftns.namesrv.request.health.IsolationMonitor;
import io.github.raftns.namesrv.request.health.PauseDetector;
import io.github.raftns.namesrv.server.watch.WatchManager;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;

/**
 * Reports what happens on client connections to the components that depend on it. Liveness learns that a broker is
 * active or has disconnected, the isolation monitor learns which connections are open, and the watches of a closed
 * connection are ended. Called on the connection's event loop.
 */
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

    ConnectionTracker(
            RouteViewHolder views,
            BrokerActivity liveness,
            IsolationMonitor isolation,
            PauseDetector pauseDetector,
            EventLoopLagMonitor eventLoopLag,
            WatchManager watches,
            MonotonicClock clock) {
        this.views = views;
        this.liveness = liveness;
        this.isolation = isolation;
        this.pauseDetector = pauseDetector;
        this.eventLoopLag = eventLoopLag;
        this.watches = watches;
        this.clock = clock;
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
            ReplicaRecord replica = views.view().replica(registered.broker());
            if (replica != null && replica.epoch().equals(registered.epoch())) {
                liveness.recordHeartbeat(registered.broker(), registered.epoch());
            }
        }
    }

    void closed(Peer peer, Ending ending) {
        isolation.closed(peer);
        watches.closed(peer);
        BrokerConnection connection = BrokerConnection.find(peer);
        if (connection != null) {
            CloseKind kind = kindOf(connection, ending);
            connection.markClosed(kind);
            liveness.closed(peer.connectionId(), kind);
        }
    }

    /** Native brokers switch nodes freely. One that dies without unregistering is detected by its missing heartbeats. */
    private CloseKind kindOf(BrokerConnection connection, Ending ending) {
        if (!ending.byPeer() || connection.isNative()) {
            return CloseKind.IGNORED;
        }
        return suggestsFailure(connection) ? CloseKind.COUNTED : CloseKind.UNCOUNTED;
    }

    /**
     * Returns whether a close by the peer suggests that its brokers have died. It does not if a live broker had a
     * reason to give up on this node:
     *
     * <ul>
     *   <li>a reply is overdue, or a recent one was late or busy;
     *   <li>this process was paused, or an event loop was seconds behind;
     *   <li>this node has no contact with a leader, and may itself be the one that is cut off.
     * </ul>
     */
    private boolean suggestsFailure(BrokerConnection connection) {
        return !connection.replies().hasRecentFailure(clock.nanoTime())
                && !pauseDetector.isRecent()
                && !eventLoopLag.wasLateRecently()
                && !isolation.isLeaderSilent();
    }
}
