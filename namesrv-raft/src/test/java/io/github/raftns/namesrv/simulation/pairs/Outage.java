package io.github.raftns.namesrv.simulation.pairs;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Measures how long a wrong state lasts on one side, and keeps the longest period. */
final class Outage {
    /**
     * Describes one period.
     *
     * @param withoutQuorumMillis the part in which no node of raftns could commit without delay
     * @param circumstances all that held at some time in it
     */
    record Period(long millis, long withoutQuorumMillis, Set<Circumstance> circumstances) {
        static final Period NONE = new Period(0, 0, Set.of());
    }

    private Period longest = Period.NONE;

    // Of the present period.
    private final Set<Circumstance> circumstances = EnumSet.noneOf(Circumstance.class);
    private long millis;
    private long withoutQuorumMillis;

    /** Adds a step in which the state was wrong, and the circumstances of these brokers. */
    void goesOn(long stepMillis, boolean withoutQuorum, Side side, List<BrokerHost> hosts) {
        millis += stepMillis;
        if (withoutQuorum) {
            withoutQuorumMillis += stepMillis;
            circumstances.add(Circumstance.WITHOUT_QUORUM);
        }
        hosts.forEach(host -> Circumstance.collect(side, host, circumstances));
    }

    void ends() {
        if (millis > longest.millis()) {
            longest = new Period(millis, withoutQuorumMillis, EnumSet.copyOf(circumstances));
        }
        millis = 0;
        withoutQuorumMillis = 0;
        circumstances.clear();
    }

    boolean isGoingOn() {
        return millis > 0;
    }

    /** Returns the longest period since the last call. One that is going on counts anew from now. */
    Period takeLongest() {
        ends();
        Period taken = longest;
        longest = Period.NONE;
        return taken;
    }
}
