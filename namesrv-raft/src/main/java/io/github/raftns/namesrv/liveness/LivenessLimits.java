package io.github.raftns.namesrv.liveness;

import java.time.Duration;

/**
 * The times of liveness.
 *
 * @param timeout how long a broker that announces no timeout may be silent
 * @param tick how often leases are judged and reports sent
 * @param queryTimeout how long members' answers are awaited before a verdict (design D13); two ticks, so that every
 *     reachable member has reported in between
 * @param pauseMin a tick later than this counts as a pause of this node (design A7)
 * @param reportTimeout how long the leader's answer to a report is awaited
 * @param probeAfter a broker silent for this long is asked whether it lives
 * @param fenceAfter a broker silent for this long that does not answer either is fenced; zero: nobody is
 * @param disconnectGrace how long a broker that lost its channels has to come back or to answer
 * @param refusalGrace how long the address of a broker not heard since the leadership began must refuse connections
 */
public record LivenessLimits(
        Duration timeout,
        Duration tick,
        Duration queryTimeout,
        Duration pauseMin,
        Duration reportTimeout,
        Duration probeAfter,
        Duration fenceAfter,
        Duration disconnectGrace,
        Duration refusalGrace) {
    public static final LivenessLimits DEFAULT = new LivenessLimits(
            Duration.ofSeconds(120),
            Duration.ofMillis(500),
            Duration.ofSeconds(1),
            Duration.ofSeconds(1),
            Duration.ofSeconds(1),
            Duration.ofSeconds(3),
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            Duration.ofSeconds(10));

    public LivenessLimits {
        positive(timeout, "timeout");
        positive(tick, "tick");
        positive(queryTimeout, "hearing");
        positive(pauseMin, "pauseMin");
        positive(reportTimeout, "reportTimeout");
        positive(probeAfter, "probeAfter");
        positive(disconnectGrace, "disconnectGrace");
        positive(refusalGrace, "refusalGrace");
        if (!fenceAfter.isZero() && fenceAfter.compareTo(probeAfter.plus(queryTimeout)) <= 0) {
            throw new IllegalArgumentException("fenceAfter " + fenceAfter + " leaves no time for asking after "
                    + probeAfter + " and a hearing of " + queryTimeout);
        }
    }

    /** The same with other times for reports, and what follows from them. */
    public LivenessLimits reportingEvery(Duration interval) {
        return new LivenessLimits(
                timeout,
                interval,
                interval.multipliedBy(2),
                pauseMin,
                reportTimeout,
                probeAfter,
                fenceAfter,
                disconnectGrace,
                refusalGrace);
    }

    /** The same with other times for probes and closed channels. */
    public LivenessLimits probing(Duration after, Duration fence, Duration grace) {
        return new LivenessLimits(
                timeout, tick, queryTimeout, pauseMin, reportTimeout, after, fence, grace, refusalGrace);
    }

    /** What a member gives a broker to answer: its word must be back within the hearing. */
    Duration memberProbeTimeout() {
        return queryTimeout.multipliedBy(4).dividedBy(5);
    }

    boolean fences() {
        return !fenceAfter.isZero();
    }

    private static void positive(Duration duration, String name) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException(name + " must be positive, not " + duration);
        }
    }
}
