package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.state.row.FenceCause;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Holds all that {@link LivenessRules} knows of one registration at one moment. Times count from when this
 * node became the leader.
 *
 * @param lastCloseNanos when the broker last closed its last channel to some member, even if that close does not
 *     {@linkplain Disconnect#counts count}; empty if it has sent a heartbeat or had a channel since
 * @param unansweredCloseNanos the same, but also empty if it has answered a probe since
 * @param proven whether its address has answered this node
 * @param preserved whether it is among the brokers for which self-preservation is on
 * @param replies what the members have said about its pending eviction; empty before they are asked
 */
record BrokerFacts(
        Optional<FenceCause> fence,
        Lease lease,
        Silence silence,
        FailedProbes probes,
        Close close,
        Connection connection,
        OptionalLong lastCloseNanos,
        OptionalLong unansweredCloseNanos,
        AddressUse address,
        ProbePath path,
        boolean proven,
        boolean preserved,
        Leader leader,
        Optional<Replies> replies) {
    /** Says what has happened since the broker's last {@linkplain Disconnect#counts counted} close. */
    enum Connection {
        /** There was no such close, or the broker has sent a heartbeat or had a channel since. */
        OPEN,
        /** A probe has been answered since, but perhaps by another process. */
        CLOSED_BUT_ANSWERED,
        CLOSED
    }

    /**
     * Holds the facts that are the same for all brokers.
     *
     * @param readUntilNanos the time up to which this node has read its sockets; a later heartbeat may still be unread
     * @param afterStart whether the term began soon after this node's start, as after a restart of all nodes
     * @param heardAnyNanos when any of the registered brokers was last heard
     * @param hearsAllMembers whether every other member has just sent a report
     */
    record Leader(
            long nowNanos, long readUntilNanos, boolean afterStart, long heardAnyNanos, boolean hearsAllMembers) {}

    /**
     * Sums up the members' replies to the query before an eviction.
     *
     * @param connected some member has a channel of the broker
     * @param answered the broker has answered some member's probe
     * @param heard some member has had a heartbeat of it since that member started
     * @param missing some member has not replied, and may have a channel
     * @param missingFromRunning a member that has not replied still sends heartbeat reports, so it is not down
     * @param lagged this node has lagged since it asked, so a request or an answer may be waiting unread
     */
    record Replies(
            EvictionCause cause,
            boolean connected,
            boolean answered,
            boolean heard,
            boolean missing,
            boolean missingFromRunning,
            boolean lagged) {}

    LivenessState state() {
        if (fence.isPresent()) {
            return fence.get() == FenceCause.MERELY_SILENT ? LivenessState.FENCED_SILENT : LivenessState.FENCED_GONE;
        }
        boolean closed = hasClosed() || hasClosedAtUnprovenAddress();
        return probes.count() > 0 || probes.refusing() || closed || address.taken() || isUnheardSinceRestart()
                ? LivenessState.SUSPECT
                : LivenessState.LIVE;
    }

    boolean hasClosed() {
        return connection != Connection.OPEN;
    }

    /** Returns whether the broker has closed a channel, and its address is unproven, so that probes show nothing. */
    boolean hasClosedAtUnprovenAddress() {
        return !proven && lastCloseNanos.isPresent();
    }

    boolean isUnheardSinceRestart() {
        return leader.afterStart() && silence.heardNanos() == TrackedBrokers.NEVER;
    }

    boolean isSilentFor(Duration time) {
        return hasPassed(time, silence.beganNanos());
    }

    boolean hasPassed(Duration time, long sinceNanos) {
        return leader.nowNanos() - sinceNanos >= time.toNanos();
    }

    Duration remaining(Duration time, long sinceNanos) {
        return time.minusNanos(leader.nowNanos() - sinceNanos);
    }
}
