package io.github.raftns.namesrv.broker.failover;

import java.util.stream.Stream;

/**
 * Recognizes a master that the nodes do not hear, but that still replicates to a slave of its SyncStateSet. Its
 * producers then reach it too, so replacing it would lose what it goes on acknowledging. Stateless.
 */
final class UnheardMasterRules {
    /**
     * Producers have left a master this long after the routes, which they poll every 30 s. A log that still grows is
     * getting timed messages, and those must not hold the election back for ever.
     */
    private static final long PRODUCERS_LEAVE_MILLIS = 45_000;

    /** A slave has stored the last messages of a master within this time after its end. */
    private static final long COPY_MILLIS = 500;

    /** A slave must be heard this long after a close, so that the next message of a live master can show. */
    private static final long QUIET_MILLIS = 1_000;

    private UnheardMasterRules() {}

    /** Returns whether a slave has got a message within the master's timeout. */
    static boolean replicatesToASlave(GroupFacts facts) {
        return growingSlaves(facts).findAny().isPresent();
    }

    /**
     * Returns whether a master that has closed its connection may still replicate to a slave. Unless its port refuses,
     * a slave must first report, after the close, that its log has stopped growing. Growth well after the master fell
     * silent shows that it has lost only the nodes, and then it has its whole timeout.
     */
    static boolean mayReplicateAfterClose(GroupFacts facts, ReplicaContact master, boolean portRefuses) {
        long closedMillis = master.disconnectedMillis().orElseThrow();
        long silentMillis = Math.max(closedMillis, master.ageMillis() - master.gapMillis());
        return growingSlaves(facts).anyMatch(slave -> {
            boolean stillGrows = wasGrowing(slave) || closedMillis - slave.ageMillis() < QUIET_MILLIS;
            boolean grewInSilence = lastMessageMillis(slave) + COPY_MILLIS < silentMillis;
            return portRefuses ? stillGrows && grewInSilence : stillGrows || grewInSilence;
        });
    }

    private static Stream<ReplicaContact> growingSlaves(GroupFacts facts) {
        return facts.runningSlaves()
                .filter(id -> !facts.hasLostAddress(facts.master())) // the slave may be copying from that other broker
                .flatMap(id -> facts.contact(id).stream())
                .filter(slave -> (wasGrowing(slave) || lastMessageMillis(slave) < facts.timeoutMillis(facts.master()))
                        && slave.history().growth().unroutedMillis() < PRODUCERS_LEAVE_MILLIS);
    }

    /** Returns whether the last heartbeat showed growth. With long intervals, that can be over a timeout ago. */
    private static boolean wasGrowing(ReplicaContact slave) {
        return slave.history().growth().idleMillis() < COPY_MILLIS;
    }

    /** Returns how long ago, at most, the slave got its last message. */
    private static long lastMessageMillis(ReplicaContact slave) {
        return slave.ageMillis() + slave.history().growth().beganMillis();
    }
}
