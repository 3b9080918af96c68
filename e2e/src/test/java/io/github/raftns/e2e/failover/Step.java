package io.github.raftns.e2e.failover;

import java.util.List;

/** Describes one fault of a schedule. At the end of every step all processes run again. */
sealed interface Step {
    /** The faults that need no parameter. The leader is that of the controllers. */
    enum Fault implements Step {
        MASTER_KILLED,
        MASTER_PAUSED,
        SLAVE_KILLED,
        /** A second slave, if there is one, lags behind the paused one. */
        MASTER_KILLED_WHILE_BEST_SLAVE_PAUSES,
        MASTER_AND_LEADER_KILLED,
        MASTER_AND_LEADER_PAUSED,
        MASTER_SHUT_DOWN,
        /** All replicas die, and the master comes back first, without its messages. */
        MASTER_WIPED,
        /** All replicas die, and a slave comes back first, without its messages. */
        SLAVE_WIPED,
        PROXY_OF_MASTER_RELOADED,
        PACKETS_FROM_MASTER_TO_LEADER_DROPPED,
        PACKETS_FROM_SERVERS_TO_MASTER_DROPPED,
        /** All servers restart, and the master can connect to them 20 s later than its slaves. */
        MASTER_FINDS_RESTARTED_SERVERS_LATE
    }

    /**
     * Stops the third replica until it lacks messages, and lets it start during a fault of the master.
     *
     * @param delayMillis from the beginning of the fault until the replica loads its store
     */
    record LaggingReplicaStarts(Fault during, int delayMillis) implements Step {}

    /** Cuts the master off from the servers, while its slaves and a producer that keeps its route still reach it. */
    record MasterCutOff() implements Step {}

    /** Stalls the replication while the master acknowledges alone, and then kills and restarts the master. */
    record MasterKilledAheadOfItsSlaves() implements Step {}

    /** Takes a step that restarts no server, while each sync of the servers is slow. */
    record WithSlowSyncs(Step step) implements Step {}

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
