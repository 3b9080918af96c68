package io.github.raftns.namesrv.request.health;

/**
 * Tells how far this node's event loops are behind with reading their sockets. A heartbeat or an answer that waits
 * there unread looks like silence. Times are readings of the monotonic clock. Any thread; never blocks.
 */
public interface EventLoopLag {
    /** For how long something may have been waiting unread now; zero on a node that keeps up. */
    long behindNanos();

    /** Whether the lag, at that time or since, was long enough to make a probe time out by itself. */
    boolean wasBehindSince(long nanos);
}
