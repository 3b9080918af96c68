package io.github.raftns.namesrv.health;

import io.github.raftns.namesrv.leadership.LeaderAge;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.rpc.server.Peer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node does for its clients when it hears no leader any more: it closes their connections, once, after
 * answering what is pending. An idle connection that closes moves a stock client to another node at no cost, while one
 * that stays keeps it here, with routes that grow old (design A1, R5). Who comes back is served and stays: this node
 * may be the only one left.
 *
 * <pre>
 * connected --- no leader for maxStaleness, at two looks running --> isolated: clients' connections are closed, once
 *     ^                                                                 |
 *     '------------------------ a leader is heard ----------------------'
 * </pre>
 *
 * <p>Connections on which somebody spoke as a broker are spared: brokers speak with every node anyway, and need no new
 * connection for that. The second look keeps a node that was only stopped for a while from sending its clients away
 * before its leader could be heard again.
 *
 * <p>Threads: {@link #check} on one; the rest on any.
 */
public final class IsolationMonitor {
    /** How often {@link #check} is to be called. */
    public static final Duration INTERVAL = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(IsolationMonitor.class);

    private final LeaderAge leaderAge;
    private final long maxStalenessMillis;
    private final NodeMetrics metrics;
    private final Set<Peer> open = ConcurrentHashMap.newKeySet();
    private boolean silentAtLastCheck; // of the looking thread
    private volatile Episode episode; // null while connected; written by the looking thread

    public IsolationMonitor(LeaderAge leaderAge, Duration maxStaleness, NodeMetrics metrics) {
        this.leaderAge = leaderAge;
        this.maxStalenessMillis = maxStaleness.toMillis();
        this.metrics = metrics;
    }

    public void opened(Peer peer) {
        open.add(peer);
    }

    public void closed(Peer peer) {
        open.remove(peer);
    }

    /** Whether no leader was heard for too long, as of now. */
    public boolean isLeaderSilent() {
        long age = leaderAge.millis();
        return age < 0 || age > maxStalenessMillis;
    }

    public boolean isIsolated() {
        return episode != null;
    }

    /** Only while connections are accepted. */
    public void check() {
        boolean unheard = isLeaderSilent();
        if (unheard && silentAtLastCheck && episode == null) {
            begin();
        } else if (!unheard && episode != null) {
            end();
        }
        silentAtLastCheck = unheard;
    }

    private void begin() {
        Episode begun = new Episode();
        episode = begun;
        metrics.isolated();
        LOG.warn(
                "event=isolated leaderAgeMillis={} connections={} reason=\"clients may find a node that hears a leader\"",
                leaderAge.millis(),
                open.size());
        for (Peer peer : open) {
            peer.execute(() -> closeUnlessBroker(peer, begun));
        }
    }

    /** On the peer's event loop. */
    private void closeUnlessBroker(Peer peer, Episode begun) {
        if (BrokerConnection.find(peer) != null) {
            begun.spared.incrementAndGet();
        } else {
            begun.closed.incrementAndGet();
            metrics.isolationClosed();
            peer.closeAfterReplies();
        }
    }

    private void end() {
        LOG.info("event=isolation-over closed={} spared={}", episode.closed, episode.spared);
        episode = null;
    }

    /** Counted on event loops, told at the end. */
    private static final class Episode {
        private final AtomicInteger closed = new AtomicInteger();
        private final AtomicInteger spared = new AtomicInteger();
    }
}
