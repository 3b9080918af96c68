package io.github.raftns.namesrv.forwarding;

import java.time.Duration;

/**
 * The times of a change on its way.
 *
 * @param registrationTimeout how long a registration is held through an election before it fails (design W4); below the 6
 *     s that a 4.9 broker waits
 * @param queueTimeout how long one may wait behind other registrations, while there is a leader that says so; below the 24 s
 *     that a broker of 5.0 or later waits. One that fails comes again after 30 s
 * @param adminTimeout the same for goodbyes and administration, whose senders wait 3 s or more
 * @param nativeTimeout the same for native requests
 * @param attemptTimeout how long one try of an intent that may be asked again waits for the leader's word
 * @param retryInterval how soon a held intent is tried again if no change of leadership wakes it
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
