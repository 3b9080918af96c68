package io.github.raftns.namesrv.simulation.pairs;

import java.util.Set;

/**
 * Reports an outcome that should not be.
 *
 * @param millis how long it lasted while the servers could have ended it; 0 if it is no matter of time
 * @param circumstances what the judge has seen that a {@link KnownException} may depend on
 */
record Finding(Kind kind, long millis, Set<Circumstance> circumstances) {
    enum Kind {
        MESSAGES_LOST,
        EPOCH_GIVEN_TWICE,
        LIVE_MASTER_DEPOSED,
        NO_MASTER,
        DEAD_BROKER_LISTED,
        KILLED_BROKER_LEFT_LATE,
        HEARD_BROKER_DROPPED,

        LIVE_BROKER_NOT_LISTED
    }

    enum Circumstance {
        /** The last winner is down and never took its role. It was shutting down, or failed at most 4 s earlier. */
        WINNER_IS_DOWN,
        /** The last winner has lost its messages, and never took its role. */
        WINNER_IS_EMPTY,
        /** The broker works again after a failure. */
        RETURNED,
        /** Its process ended while it hung, or within a second of entering the routes. */
        ENDED_HUNG_OR_NEW,
        /** It had no connection to a NameServer port when its process ended. */
        ENDED_WITHOUT_CONNECTION,
        /** It has been fenced since it last started, hung or ended. */
        FENCED
    }

    boolean has(Circumstance circumstance) {
        return circumstances.contains(circumstance);
    }
}
