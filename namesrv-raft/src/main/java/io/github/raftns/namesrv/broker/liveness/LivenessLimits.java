package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.StockTiming;
import java.time.Duration;

/**
 * Holds the timeouts and intervals of broker liveness.
 *
 * @param timeout the lease of a broker that announces no heartbeat timeout
 * @param tick how often leases are checked and heartbeat reports are sent
 * @param queryTimeout how long the leader waits for members' replies before an eviction; two ticks, so that every
 *     reachable member has reported in between
 * @param pauseMin a tick that is later than this counts as a pause of this node
 * @param reportTimeout how long a follower waits for the leader's response to a report
 * @param probeAfter a broker that is silent for this long is probed
 * @param fenceAfter a broker that is silent for this long and answers no probe is fenced; zero turns fencing off
 * @param disconnectGrace how long a broker that closed its channels has to reconnect or to answer a probe
 * @param refusalEndsGrace whether a refused probe ends {@code disconnectGrace} early
 * @param refusalGrace how long the address of a broker without contact in this term must refuse connections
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
        boolean refusalEndsGrace,
        Duration refusalGrace) {
    public static final LivenessLimits DEFAULT = new LivenessLimits(
            StockTiming.LEASE,
            Duration.ofMillis(500),
            Duration.ofSeconds(1),
            Duration.ofSeconds(1),
            Duration.ofSeconds(1),
            Duration.ofSeconds(3),
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            true,
            Duration.ofSeconds(10));

    public LivenessLimits {
        positive(timeout, "timeout");
        positive(tick, "tick");
        positive(queryTimeout, "queryTimeout");
        positive(pauseMin, "pauseMin");
        positive(reportTimeout, "reportTimeout");
        positive(probeAfter, "probeAfter");
        positive(disconnectGrace, "disconnectGrace");
        positive(refusalGrace, "refusalGrace");
        if (!fenceAfter.isZero() && fenceAfter.compareTo(probeAfter.plus(queryTimeout)) <= 0) {
            throw new IllegalArgumentException("fenceAfter " + fenceAfter + " is too short: it must exceed probeAfter "
                    + probeAfter + " plus the query timeout " + queryTimeout);
        }
    }

    /** A copy with another tick, and the query timeout that follows from it. */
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
                refusalEndsGrace,
                refusalGrace);
    }

    /** A copy with other times for probes, fences and disconnects. */
    public LivenessLimits probing(Duration after, Duration fence, Duration grace) {
        return new LivenessLimits(
                timeout,
                tick,
                queryTimeout,
                pauseMin,
                reportTimeout,
                after,
                fence,
                grace,
                refusalEndsGrace,
                refusalGrace);
    }

    /** Returns a copy in which a refused probe does not end {@code disconnectGrace} early. */
    public LivenessLimits withWholeGrace() {
        return new LivenessLimits(
                timeout,
                tick,
                queryTimeout,
                pauseMin,
                reportTimeout,
                probeAfter,
                fenceAfter,
                disconnectGrace,
                false,
                refusalGrace);
    }

    /** How long a member waits for a probe, so that its reply reaches the leader within the query timeout. */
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
