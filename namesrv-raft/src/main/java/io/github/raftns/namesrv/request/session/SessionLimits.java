package io.github.raftns.namesrv.request.session;

import java.time.Duration;

/**
 * Holds the timeouts of writer sessions.
 *
 * @param idle a session not used for this long is evicted; far above the deadline of any write, so that a writer that
 *     still retries finds its result
 * @param checkInterval how often the leader checks for idle sessions
 */
public record SessionLimits(Duration idle, Duration checkInterval) {
    public static final SessionLimits DEFAULT = new SessionLimits(Duration.ofMinutes(10), Duration.ofSeconds(5));

    /** @throws IllegalArgumentException when there would be fewer than two checks within the idle time */
    public SessionLimits {
        if (checkInterval.isNegative() || checkInterval.isZero() || idle.compareTo(checkInterval.multipliedBy(2)) < 0) {
            throw new IllegalArgumentException("the check interval must be positive and at most half the idle time of "
                    + idle + ", got " + checkInterval);
        }
    }
}
