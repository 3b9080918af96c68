package io.github.raftns.e2e.failover;

import java.util.List;

/** Describes one fault of a schedule. At the end of every step all processes run again. */
sealed interface Step {
    /** The faults that hit single processes. The leader is that of the controllers. */
    enum Fault implements Step {
        MASTER_KILLED,
        MASTER_PAUSED,
        SLAVE_KILLED,
        /** A second slave, if there is one, lags behind the paused one. */
        MASTER_KILLED_WHILE_BEST_SLAVE_PAUSES,
        MASTER_AND_LEADER_KILLED,
        MASTER_AND_LEADER_PAUSED
    }

    /** The processes, by the role that they have when a step begins. */
    enum Part {
        SERVERS,
        MASTER,
        SLAVES,
        OTHER_GROUP
    }

    /**
     * Kills all these parts at once, and starts them in this order. A master that is last starts only when it has a
     * successor.
     *
     * @param addressesMove whether the master and the other group's broker exchange their addresses
     */
    record Restart(List<Part> order, boolean addressesMove) implements Step {
        public Restart {
            order = List.copyOf(order);
        }

        @Override
        public String toString() {
            return (addressesMove ? "RESTART_WITH_MOVED_ADDRESSES" : "RESTART") + order;
        }
    }
}
