package io.github.raftns.namesrv.request.health;

/**
 * Tells how far this node's event loops are behind with reading their sockets. A heartbeat or an answer that waits
 * there unread looks like silence. Times are readings of the monotonic clock. Any thread; never blocks.
 */
public interface EventLoopLag {
    /** Returns how long a request may have been waiting unread, or zero if the event loops keep up. */
    long behindNanos();

    /** Returns whether the lag, at that time or since, was long enough to make a probe time out. */
    boolean wasBehindSince(long nanos);
}
