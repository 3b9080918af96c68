package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.util.Optional;

/**
 * Holds the facts that are derived from the series of a replica's heartbeats.
 *
 * <p>Brokers announce a heartbeat timeout and no interval, so the nodes observe the gaps between heartbeats.
 *
 * @param gapMillis the longest recent time between two heartbeats
 * @param logHasGrown whether the commit log has grown on this connection, which it cannot without a role
 * @param idleUnregisteredMillis for how long its log has kept its length since the master unregistered
 */
record HeartbeatHistory(long gapMillis, boolean logHasGrown, long idleUnregisteredMillis, LogGrowth growth) {
    /** Assumes a gap of half the timeout, so that a close does not shorten the wait before real gaps are known. */
    static HeartbeatHistory first(FailoverHeartbeat heartbeat) {
        return new HeartbeatHistory(heartbeat.getTimeoutMillis() / 2, false, 0, LogGrowth.NONE);
    }

    /**
     * Adds a heartbeat. The remembered gap falls by half the time that has passed. The last gap alone is not enough,
     * because a broker with {@code enableSlaveActingMaster} sends two heartbeats at once.
     *
     * @param previous the last heartbeat on the same connection
     */
    HeartbeatHistory next(
            FailoverHeartbeat heartbeat,
            Optional<FailoverHeartbeat> previous,
            long afterMillis,
            boolean unregistered,
            boolean isMasterRouted) {
        Optional<Long> added = previous.map(last -> heartbeat.getMaxOffset() - last.getMaxOffset());
        return new HeartbeatHistory(
                Math.max(afterMillis, gapMillis - afterMillis / 2),
                added.filter(bytes -> logHasGrown || bytes > 0).isPresent(),
                unregistered && added.equals(Optional.of(0L)) ? idleUnregisteredMillis + afterMillis : 0,
                growth.next(added.orElse(0L) > 0, afterMillis, isMasterRouted));
    }

    /** Returns whether a gap before this heartbeat was so long and unusual that the nodes may have been cut off. */
    boolean isBreak(long afterMillis, FailoverHeartbeat heartbeat) {
        return afterMillis > Math.max(2 * gapMillis, heartbeat.getTimeoutMillis() / 3);
    }

    HeartbeatHistory withGap(long millis) {
        return new HeartbeatHistory(millis, logHasGrown, idleUnregisteredMillis, growth);
    }

    /**
     * Adds the growth that a node knew at an earlier heartbeat. This history may be of a node that has just started.
     */
    HeartbeatHistory mergeOlder(HeartbeatHistory older, long earlierMillis) {
        return new HeartbeatHistory(
                gapMillis,
                logHasGrown,
                idleUnregisteredMillis,
                growth.merge(older.growth.next(false, earlierMillis, true)));
    }

    /** Combines what two nodes know at the same heartbeat. */
    HeartbeatHistory merge(HeartbeatHistory other) {
        return new HeartbeatHistory(
                Math.max(gapMillis, other.gapMillis),
                logHasGrown || other.logHasGrown,
                Math.max(idleUnregisteredMillis, other.idleUnregisteredMillis),
                growth.merge(other.growth));
    }
}
