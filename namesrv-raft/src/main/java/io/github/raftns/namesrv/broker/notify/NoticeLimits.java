package io.github.raftns.namesrv.broker.notify;

import java.time.Duration;

/**
 * Bounds the resources that notifications to brokers may use.
 *
 * @param unsentMax notifications queued or in flight; further ones are dropped
 * @param addressesMax broker addresses with an open or pending connection; a notification to a further one is dropped
 * @param ageMax a notification not sent this long after its change is given up; connecting counts towards it
 */
public record NoticeLimits(int unsentMax, int addressesMax, Duration ageMax) {
    /** Stock connects for up to 3 s. */
    public static final NoticeLimits DEFAULT = new NoticeLimits(4_096, 1_024, Duration.ofSeconds(3));

    public NoticeLimits {
        if (unsentMax < 1 || addressesMax < 1 || ageMax.isNegative() || ageMax.isZero()) {
            throw new IllegalArgumentException("every limit must be positive");
        }
    }
}
