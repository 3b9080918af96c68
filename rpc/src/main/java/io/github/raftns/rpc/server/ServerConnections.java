package io.github.raftns.rpc.server;

import io.github.raftns.rpc.transport.HostShares;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the open connections of one server, and keeps them within its limit and each host's share.
 *
 * <p>At the limit, a new connection takes the place of a recent one. So established clients stay, and a newcomer has
 * time for a request. A connection that is {@linkplain Peer#keepAtConnectionLimit kept}, such as a broker's, never
 * loses its place, nor does one that awaits its first reply. A burst of newcomers therefore closes some older
 * connections, whose clients connect again, and is not refused.
 *
 * <p>Any thread. All of it is under one lock, which is taken a few times in a connection's life.
 */
final class ServerConnections {
    private static final Logger LOG = LoggerFactory.getLogger(ServerConnections.class);

    /** Of the connections that may be closed, the newest count as recent, up to an eighth of the limit. */
    private static final int RECENT_SHARE = 8;

    private static final int RECENT_MAX = 256;

    private final ConnectionBound connectionBound;
    private final HostShares shares;
    private final ClosingLog log;
    private final LongAdder requests = new LongAdder();
    private final UnreadReplies unread;
    private final NavigableSet<ServerConnection> open =
            new TreeSet<>(Comparator.comparingLong(ServerConnection::connectionId));
    private boolean closed;

    ServerConnections(ServerLimits limits, ConnectionBound connectionBound) {
        this.connectionBound = connectionBound;
        this.log = new ClosingLog(connectionBound.port());
        this.shares = HostShares.percentOf(max(), limits.hostSharePercent(), 1);
        this.unread = new UnreadReplies(limits.unreadBytesMax());
    }

    /** Rate-limits the log lines about connections that this server closes. */
    ClosingLog log() {
        return log;
    }

    UnreadReplies unread() {
        return unread;
    }

    /** @param loop the connection's event loop */
    boolean admit(ServerConnection connection, EventLoop loop) {
        return admit(connection, loop, max());
    }

    private synchronized boolean admit(ServerConnection connection, EventLoop loop, int bound) {
        if (closed) {
            return false;
        }
        if (!shares.tryTake(connection.host(), 1)) {
            if (log.shouldLog(ClosingLog.Kind.SHARE, loop)) {
                LOG.warn(
                        "{} has {} connections open at {}, which is its share; further ones are closed until one ends",
                        connection.host(),
                        shares.share(),
                        connectionBound.port());
            }
            return false;
        }
        while (open.size() >= bound) { // the bound may have fallen
            if (!closeRecent(loop, bound)) {
                shares.release(connection.host(), 1);
                return false;
            }
        }
        open.add(connection);
        return true;
    }

    /** Closes the oldest of the recent connections, and returns false if there is none. */
    private boolean closeRecent(EventLoop loop, int bound) {
        if (log.shouldLog(ClosingLog.Kind.CROWDED, loop)) {
            LOG.warn(
                    "{} connections are open at {}, the most accepted, so recent ones are closed; {}, or add servers",
                    open.size(),
                    connectionBound.port(),
                    connectionBound.advice().get());
        }
        Optional<ServerConnection> recent = open.descendingSet().stream()
                .filter(connection -> !connection.isKeptAtLimit() && !connection.awaitsFirstReply())
                .limit(Math.min(bound / RECENT_SHARE, RECENT_MAX))
                .reduce((newer, older) -> older);
        recent.ifPresent(connection -> {
            open.remove(connection);
            connection.closeAtLimit();
        });
        return recent.isPresent();
    }

    int max() {
        return connectionBound.max().getAsInt();
    }

    void countRequest() {
        requests.increment();
    }

    long requests() {
        return requests.sum();
    }

    synchronized void leave(ServerConnection connection) {
        open.remove(connection);
        shares.release(connection.host(), 1);
    }

    synchronized int count() {
        return open.size();
    }

    /** Refuses all further connections, and returns the open ones. */
    synchronized List<ServerConnection> close() {
        closed = true;
        return new ArrayList<>(open);
    }
}
