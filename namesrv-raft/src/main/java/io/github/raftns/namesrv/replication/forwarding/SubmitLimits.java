package io.github.raftns.namesrv.replication.forwarding;

import java.time.Duration;

/**
 * Holds the timeouts for delivering a write to the leader.
 *
 * @param leaderTimeout a write with a longer timeout fails if no leader is known after each such period, so that a node
 *     which is cut off does not hold up the brokers
 * @param adminTimeout how long an unregister or admin request waits for a leader; their senders wait 3 s or more
 * @param nativeTimeout the same for requests of the native client
 * @param attemptTimeout how long one attempt of a request that is safe and cheap to repeat waits for the leader's
 *     response
 * @param retryInterval how soon a waiting request is retried if the leader does not change
 */
public record SubmitLimits(
        Duration leaderTimeout,
        Duration adminTimeout,
        Duration nativeTimeout,
        Duration attemptTimeout,
        Duration retryInterval) {
    public static final SubmitLimits DEFAULT = new SubmitLimits(
            Duration.ofSeconds(5),
            Duration.ofMillis(2_500),
            Duration.ofSeconds(5),
            Duration.ofSeconds(2),
            Duration.ofMillis(100));
}
