package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.rpc.wire.FailoverAnswer;

/**
 * Says when a replica's commit log last grew. The times are counted back from its last heartbeat.
 *
 * @param beganMillis since the heartbeat before that growth
 * @param idleMillis since the heartbeat that showed it
 * @param unroutedMillis for how long the routes have lacked the group's master
 */
record LogGrowth(long beganMillis, long idleMillis, long unroutedMillis) {
    static final LogGrowth NONE = new LogGrowth(Integer.MAX_VALUE, Integer.MAX_VALUE, 0);

    static LogGrowth of(FailoverAnswer.Heard heard) {
        FailoverAnswer.Growth report = heard.getGrowth();
        return heard.hasGrowth()
                ? new LogGrowth(report.getBeganMillis(), report.getIdleMillis(), report.getUnroutedMillis())
                : NONE;
    }

    FailoverAnswer.Growth toReport() {
        return FailoverAnswer.Growth.newBuilder()
                .setBeganMillis(beganMillis)
                .setIdleMillis(idleMillis)
                .setUnroutedMillis(unroutedMillis)
                .build();
    }

    /** Adds a heartbeat. */
    LogGrowth next(boolean hasGrown, long afterMillis, boolean isMasterRouted) {
        return new LogGrowth(
                hasGrown ? afterMillis : beganMillis + afterMillis,
                hasGrown ? 0 : idleMillis + afterMillis,
                isMasterRouted ? 0 : unroutedMillis + afterMillis);
    }

    /** Combines what two nodes know at the same heartbeat. */
    LogGrowth merge(LogGrowth other) {
        return new LogGrowth(
                Math.min(beganMillis, other.beganMillis),
                Math.min(idleMillis, other.idleMillis),
                Math.max(unroutedMillis, other.unroutedMillis));
    }
}
