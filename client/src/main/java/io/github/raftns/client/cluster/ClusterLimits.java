package io.github.raftns.client.cluster;

import java.time.Duration;

/**
 * Holds the timeouts and intervals that the client applies to nodes.
 *
 * @param connectTimeout for one node to be connected to
 * @param probeTimeout for the response to a probe
 * @param ageMax a node without leader contact for longer is asked only when no other is better
 * @param probeFirst from the moment a node is marked down to its first probe
 * @param probeMax the limit up to which the interval between such probes doubles
 * @param refreshInterval between two probes of healthy nodes, one node after the other
 * @param addressInterval between two polls of the address source
 */
public record ClusterLimits(
        Duration connectTimeout,
        Duration probeTimeout,
        Duration ageMax,
        Duration probeFirst,
        Duration probeMax,
        Duration refreshInterval,
        Duration addressInterval) {
    private static final int CONNECT_DIVISOR = 4;
    private static final int PROBE_DIVISOR = 3;
    /** With a shorter timeout, a pause of this process or of a node would look like a failed node. */
    private static final Duration TIMEOUT_MIN = Duration.ofMillis(250);
    /** With a longer timeout, a hung node would be detected late. This holds however long calls may take. */
    private static final Duration TIMEOUT_MAX = Duration.ofSeconds(1);

    /** @param timeout the timeout of a call, from which the connect and probe timeouts are derived */
    public static ClusterLimits of(Duration timeout, Duration ageMax) {
        return new ClusterLimits(
                within(timeout.dividedBy(CONNECT_DIVISOR)),
                within(timeout.dividedBy(PROBE_DIVISOR)),
                ageMax,
                Duration.ofMillis(100),
                Duration.ofSeconds(5),
                Duration.ofSeconds(5),
                Duration.ofSeconds(30));
    }

    private static Duration within(Duration part) {
        return part.compareTo(TIMEOUT_MIN) < 0 ? TIMEOUT_MIN : part.compareTo(TIMEOUT_MAX) > 0 ? TIMEOUT_MAX : part;
    }
}
