package io.github.raftns.namesrv.liveness;

/**
 * Port: how far this node is behind with what comes to its sockets. A broker's word that waits there unread looks like
 * silence (decision 64). Times are readings of the monotonic clock. Any thread; never blocks.
 */
public interface EventLoopLag {
    /** For how long something may have been waiting unread now; zero on a node that keeps up. */
    long behindNanos();

    /** Whether it was so far behind, at that time or since, that an answer may have been too late for that alone. */
    boolean wasBehindSince(long nanos);
}
