package io.github.raftns.namesrv.request.health;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeaderAge;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.rpc.server.Peer;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the connections of clients, once and after pending replies, when this node has lost contact with the leader.
 * Closing an idle connection moves a stock client to another node at no cost, while an open one keeps it here, with
 * routes that grow stale. A client that reconnects is served and stays, since this node may be the only one left. Two
 * kinds of later connection are closed when they are idle: those that miss a topic which other nodes may have
 * ({@link #closeWhenIdle}), and those of a host that has had none closed, whose clients have tried no other node yet.
 *
 * <pre>
 * connected --- no leader for maxStaleness, at two checks in a row --> isolated: client connections are closed, once
 *     ^                                                                    |
 *     '--------------------- contact with a leader ------------------------'
 * </pre>
 *
 * <p>Connections of brokers are spared, since brokers talk to every node anyway. The second check keeps a node that
 * only paused from closing connections just before its leader reaches it again.
 *
 * <p>Under {@code raft.withoutQuorum=follow-brokers} it closes no connection. An operator chooses that where the other
 * nodes can be lost together, since a client that is sent away could spend a poll of 30 s on each of them.
 *
 * <p>{@link #check} runs on one thread; the rest on any, unless it says otherwise.
 */
public final class IsolationMonitor {
    /** How often {@link #check} is to be called. */
    public static final Duration INTERVAL = Duration.ofMillis(500);

    /** A client sends the lookups of one round of polls without a pause, so after 2 s the round has ended. */
    private static final int IDLE_CHECKS = 5;

    /** A connection that is never idle is closed after 30 s, the period of a client's polls. */
    private static final int OPEN_CHECKS_MAX = 60;

    private static final Logger LOG = LoggerFactory.getLogger(IsolationMonitor.class);

    private final LeaderAge leaderAge;
    private final long maxStalenessMillis;
    private final boolean keepsClients;
    private final NodeMetrics metrics;
    private final Set<Peer> open = ConcurrentHashMap.newKeySet();
    private final Map<Peer, PendingClose> pendingCloses = new ConcurrentHashMap<>();
    private boolean silentAtLastCheck; // used only by the checking thread
    private volatile Episode episode; // null while connected; written by the checking thread

    public IsolationMonitor(LeaderAge leaderAge, Duration maxStaleness, boolean keepsClients, NodeMetrics metrics) {
        this.keepsClients = keepsClients;
        this.leaderAge = leaderAge;
        this.maxStalenessMillis = maxStaleness.toMillis();
        this.metrics = metrics;
    }

    public void opened(Peer peer) {
        open.add(peer);
    }

    public void closed(Peer peer) {
        open.remove(peer);
        pendingCloses.remove(peer);
    }

    /**
     * Closes a client's connection after its present round of lookups, unless a leader is heard before that. Call it
     * on the connection's event loop, when the client is told that a topic does not exist although this node cannot
     * know.
     */
    public void closeWhenIdle(Peer peer) {
        if (!isSpared(peer)) {
            pendingCloses.putIfAbsent(peer, new PendingClose(0, 0));
        }
    }

    /** Records a lookup, which postpones a pending close. Call it on the connection's event loop. */
    public void lookupReceived(Peer peer) {
        Episode current = episode;
        if (current != null) {
            if (!current.closedHosts.contains(peer.host())) {
                closeWhenIdle(peer);
            }
            pendingCloses.computeIfPresent(peer, (same, pending) -> new PendingClose(pending.checks(), 0));
        }
    }

    /** Returns whether the last contact with a leader is older than the staleness limit, or there was none. */
    public boolean isLeaderSilent() {
        long age = leaderAge.millis();
        return age < 0 || age > maxStalenessMillis;
    }

    public boolean isIsolated() {
        return episode != null;
    }

    /** Updates the isolation state and closes due connections. Call it only while connections are accepted. */
    public void check() {
        boolean silent = isLeaderSilent();
        if (silent && silentAtLastCheck && episode == null) {
            begin();
        } else if (!silent && episode != null) {
            end();
        }
        silentAtLastCheck = silent;
        if (episode != null) {
            closeIdle(episode);
        } else if (!silent) {
            pendingCloses.clear();
        }
    }

    private void closeIdle(Episode current) {
        pendingCloses.replaceAll((peer, pending) -> new PendingClose(pending.checks() + 1, pending.idleChecks() + 1));
        pendingCloses.forEach((peer, pending) -> {
            if (pending.isDue() && pendingCloses.remove(peer, pending)) {
                peer.execute(() -> closeUnlessSpared(peer, current));
            }
        });
    }

    private void begin() {
        Episode begun = new Episode();
        episode = begun;
        metrics.isolated();
        LOG.warn(
                "event=isolated leaderAgeMillis={} connections={} reason=\"{}\"",
                leaderAge.millis(),
                open.size(),
                keepsClients
                        ? "clients stay, and get provisional routes"
                        : "clients may find a node that hears a leader");
        for (Peer peer : open) {
            peer.execute(() -> closeUnlessSpared(peer, begun));
        }
    }

    /** Runs on the peer's event loop. */
    private void closeUnlessSpared(Peer peer, Episode begun) {
        if (isSpared(peer)) {
            begun.spared.incrementAndGet();
        } else {
            begun.closed.incrementAndGet();
            begun.closedHosts.add(peer.host());
            metrics.isolationClosed();
            peer.closeAfterReplies();
        }
    }

    private boolean isSpared(Peer peer) {
        return keepsClients || BrokerConnection.find(peer) != null;
    }

    private void end() {
        LOG.info("event=isolation-over closed={} spared={}", episode.closed, episode.spared);
        episode = null;
    }

    /** Counts the checks since a connection was marked for closing, and since its last lookup. */
    private record PendingClose(int checks, int idleChecks) {
        boolean isDue() {
            return idleChecks >= IDLE_CHECKS || checks >= OPEN_CHECKS_MAX;
        }
    }

    /** Counts the connections closed and spared during one isolation. Event loops update it. */
    private static final class Episode {
        private final Set<String> closedHosts = ConcurrentHashMap.newKeySet();
        private final AtomicInteger closed = new AtomicInteger();
        private final AtomicInteger spared = new AtomicInteger();
    }
}
