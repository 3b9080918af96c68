package io.github.raftns.namesrv.request;

import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import java.time.Duration;

/**
 * Whether one connection's requests were lately answered as its sender may expect. Where they were not, the sender may
 * be closing it for that, and not because it ends (design D11). Thread-safe.
 */
public final class ReplyHistory {
    /** Brokers wait 3 s and more for an answer; the rest is for the way and for queues on both sides. */
    public static final Duration LATE = Duration.ofSeconds(2);

    /**
     * For how long a bad answer is remembered: what its sender had sent until then and this node has not even read is
     * given up after 6 s by a 4.9 broker. After that, a close has another reason.
     */
    public static final Duration MEMORY = Duration.ofSeconds(6);

    // guarded by this
    private int awaited;
    private long awaitedSinceNanos; // by some request or other, without a gap
    private boolean anyFailure;
    private long lastFailureNanos;

    /** A request came that wants an answer; {@link #replySent} or {@link #replyDropped} follows. */
    synchronized void requestReceived(long nowNanos) {
        if (awaited == 0) {
            awaitedSinceNanos = nowNanos;
        }
        awaited++;
    }

    synchronized void replySent(Response response, long askedNanos, long nowNanos) {
        awaited--;
        boolean failed = response.code() == ResponseCode.SYSTEM_ERROR || response.code() == ResponseCode.SYSTEM_BUSY;
        if (failed || nowNanos - askedNanos > LATE.toNanos()) {
            lastFailureNanos = nowNanos;
            anyFailure = true;
        }
    }

    /** It will have no answer. */
    synchronized void replyDropped() {
        awaited--;
    }

    /** Also when an answer is awaited for too long: one that has only just been asked for says nothing. */
    public synchronized boolean hasRecentFailure(long nowNanos) {
        return (anyFailure && nowNanos - lastFailureNanos <= MEMORY.toNanos())
                || (awaited > 0 && nowNanos - awaitedSinceNanos > LATE.toNanos());
    }
}
