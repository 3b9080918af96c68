package io.github.raftns.namesrv.forwarding;

import java.time.Duration;

/**
 * The times of a change on its way.
 *
 * @param registrationHold how long a registration is held through an election before it fails (design W4); below the 6
 *     s that a 4.9 broker waits
 * @param queueHold how long one may wait behind other registrations, while there is a leader that says so; below the 24 s
 *     that a broker of 5.0 or later waits. One that fails comes again after 30 s
 * @param controlHold the same for goodbyes and administration, whose senders wait 3 s or more
 * @param nativeHold the same for native requests
 * @param attempt how long one try of an intent that may be asked again waits for the leader's word
 * @param retry how soon a held intent is tried again if no change of leadership wakes it
 */
public record SubmitLimits(
        Duration registrationHold,
        Duration queueHold,
        Duration controlHold,
        Duration nativeHold,
        Duration attempt,
        Duration retry) {
    public static final SubmitLimits DEFAULT = new SubmitLimits(
            Duration.ofSeconds(5),
            Duration.ofSeconds(20),
            Duration.ofMillis(2_500),
            Duration.ofSeconds(5),
            Duration.ofSeconds(2),
            Duration.ofMillis(100));
}
