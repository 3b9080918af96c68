package io.github.raftns.rpc.server;

import io.github.raftns.rpc.transport.HostShares;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the open connections of one server and refuses new ones above the limit or a host's share.
 * Connections come and go on their event loops; closing may be asked for by any thread; so all of it is under one lock, taken once or twice in a
 * connection's life.
 */
final class ServerConnections {
    private static final Logger LOG = LoggerFactory.getLogger(ServerConnections.class);

    private final int max;
    private final HostShares shares;
    private final ClosingLog log = new ClosingLog();
    private final UnreadReplies unread;
    private final Set<ServerConnection> open = new HashSet<>();
    private boolean closed;

    ServerConnections(ServerLimits limits) {
        this.max = limits.connectionsMax();
        this.shares = HostShares.percentOf(max, limits.hostSharePercent(), 1);
        this.unread = new UnreadReplies(limits.unreadBytesMax());
    }

    /** Rate-limits the log lines about connections that this server closes. */
    ClosingLog log() {
        return log;
    }

    UnreadReplies unread() {
        return unread;
    }

    /** @param loop the connection's */
    synchronized boolean admit(ServerConnection connection, EventLoop loop) {
        if (closed) {
            return false;
        }
        if (open.size() >= max) {
            if (log.shouldLog(ClosingLog.Kind.CROWDED, loop)) {
                LOG.warn("{} connections are open, the most accepted; further ones are closed until one ends", max);
            }
            return false;
        }
        if (!shares.tryTake(connection.host(), 1)) {
            if (log.shouldLog(ClosingLog.Kind.SHARE, loop)) {
                LOG.warn(
                        "{} has {} connections open, which is its share; further ones are closed until one ends",
                        connection.host(),
                        shares.share());
            }
            return false;
        }
        open.add(connection);
        return true;
    }

    synchronized void leave(ServerConnection connection) {
        open.remove(connection);
        shares.release(connection.host(), 1);
    }

    synchronized int count() {
        return open.size();
    }

    /** Admits nobody from now on. */
    synchronized List<ServerConnection> close() {
        closed = true;
        return new ArrayList<>(open);
    }
}
