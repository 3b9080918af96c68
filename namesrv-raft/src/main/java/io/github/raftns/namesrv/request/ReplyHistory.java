package io.github.raftns.namesrv.request;

import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import java.time.Duration;

/**
 * Tracks whether this node failed to serve a recent request on one connection, by answering late or busy. A broker may
 * close the connection for that reason, so the close does not suggest that it died. A refusal is no such reason.
 * Thread-safe.
 */
public final class ReplyHistory {
    /** A reply is late after this time. Brokers wait at least 3 s; the margin is for the network and for queues. */
    public static final Duration LATE = Duration.ofSeconds(2);

    /**
     * How long a late or busy reply is remembered. A 4.9 broker times out after 6 s, even on requests that this node
     * has not read yet. A later close has another cause.
     */
    public static final Duration MEMORY = Duration.ofSeconds(6);

    // guarded by this
    private int awaited;
    private long awaitedSinceNanos; // since when some request has been pending, without a gap
    private boolean anyFailure;
    private long lastFailureNanos;

    /** Records a request that expects a reply. {@link #replySent} or {@link #replyDropped} must follow. */
    synchronized void requestReceived(long nowNanos) {
        if (awaited == 0) {
            awaitedSinceNanos = nowNanos;
        }
        awaited++;
    }

    synchronized void replySent(Response response, long askedNanos, long nowNanos) {
        awaited--;
        if (response.code() == ResponseCode.SYSTEM_BUSY || nowNanos - askedNanos > LATE.toNanos()) {
            lastFailureNanos = nowNanos;
            anyFailure = true;
        }
    }

    /** Records that a request will get no reply. */
    synchronized void replyDropped() {
        awaited--;
    }

    /** Returns whether a recent reply was late or busy, or a pending one is overdue. */
    public synchronized boolean hasRecentFailure(long nowNanos) {
        return (anyFailure && nowNanos - lastFailureNanos <= MEMORY.toNanos())
                || (awaited > 0 && nowNanos - awaitedSinceNanos > LATE.toNanos());
    }
}
