package io.github.raftns.client.cluster;

import java.time.Duration;

/**
 * How patient the client is with nodes.
 *
 * @param connectTimeout for one node to be connected to
 * @param questionTimeout for the answer to a question in the background
 * @param ageMax a node that heard no leader for longer is asked only when no other is better
 * @param probeFirst from the moment a node is left to the first question whether it is back
 * @param probeMax to which the waits between such questions grow, doubling
 * @param refreshInterval between two questions to nodes that are well, one node after the other
 * @param addressInterval between two looks at the source of addresses
 */
public record ClusterLimits(
        Duration connectTimeout,
        Duration questionTimeout,
        Duration ageMax,
        Duration probeFirst,
        Duration probeMax,
        Duration refreshInterval,
        Duration addressInterval) {
    private static final int CONNECTING_PART = 4;
    private static final int QUESTION_PART = 3;
    /** Below it a pause of this process or of a node would be taken for its end. */
    private static final Duration PATIENCE_MIN = Duration.ofMillis(250);
    /** Above it a hung node would be found late, however patient callers are. */
    private static final Duration PATIENCE_MAX = Duration.ofSeconds(1);

    /** @param timeout of a usual call: one node may use up a part of it */
    public static ClusterLimits of(Duration timeout, Duration ageMax) {
        return new ClusterLimits(
                within(timeout.dividedBy(CONNECTING_PART)),
                within(timeout.dividedBy(QUESTION_PART)),
                ageMax,
                Duration.ofMillis(100),
                Duration.ofSeconds(5),
                Duration.ofSeconds(5),
                Duration.ofSeconds(30));
    }

    private static Duration within(Duration part) {
        return part.compareTo(PATIENCE_MIN) < 0 ? PATIENCE_MIN : part.compareTo(PATIENCE_MAX) > 0 ? PATIENCE_MAX : part;
    }
}
