package io.github.raftns.namesrv.forwarding;

import java.time.Duration;

/**
 * Holds the timeouts for delivering a write to the leader.
 *
 * @param registrationTimeout how long a registration waits for a new leader before it fails; below the 6 s that a 4.9
 *     broker waits. A broker whose registration fails tries again only after 30 s
 * @param queueTimeout how long a registration may wait behind others while a leader reports that it is busy; below the
 *     24 s that a broker of 5.0 or later waits
 * @param adminTimeout how long an unregister or admin request waits for a leader; their senders wait 3 s or more
 * @param nativeTimeout the same for requests of the native client
 * @param attemptTimeout how long one attempt of a request that is safe to retry waits for the leader's response
 * @param retryInterval how soon a waiting request is retried if the leader does not change
 */
public record SubmitLimits(
        Duration registrationTimeout,
        Duration queueTimeout,
        Duration adminTimeout,
        Duration nativeTimeout,
        Duration attemptTimeout,
        Duration retryInterval) {
    public static final SubmitLimits DEFAULT = new SubmitLimits(
            Duration.ofSeconds(5),
            Duration.ofSeconds(20),
            Duration.ofMillis(2_500),
            Duration.ofSeconds(5),
            Duration.ofSeconds(2),
            Duration.ofMillis(100));
}
