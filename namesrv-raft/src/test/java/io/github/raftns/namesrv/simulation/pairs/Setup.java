package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.failover.Acknowledgement;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes the cluster and the first broker name of a run.
 *
 * @param busy whether the master is sent messages during the events
 */
record Setup(int nodes, Replicas replicas, Acknowledgement acknowledgement, boolean busy, Dials dials) {
    static final List<Setup> ALL = List.copyOf(all());

    enum Replicas {
        /** A master and its slave, without a controller. */
        PLAIN_PAIR(2),
        GROUP_OF_TWO(2),
        GROUP_OF_THREE(3);

        final int count;

        Replicas(int count) {
            this.count = count;
        }
    }

    /** Says what becomes of the connections that nodes open to brokers. */
    enum Dials {
        DIRECT,
        THROUGH_PROXY,
        DROPPED,
        REJECTED;

        boolean reachBrokers() {
            return this == DIRECT || this == THROUGH_PROXY;
        }
    }

    private static List<Setup> all() {
        List<Setup> all = new ArrayList<>();
        for (int nodes : List.of(1, 3)) {
            for (Replicas replicas : Replicas.values()) {
                for (Acknowledgement acknowledgement : acknowledgementsOf(replicas)) {
                    for (Dials dials : Dials.values()) {
                        all.add(new Setup(nodes, replicas, acknowledgement, false, dials));
                        all.add(new Setup(nodes, replicas, acknowledgement, true, dials));
                    }
                }
            }
        }
        return all;
    }

    /** With fixed roles, {@code ALL_IN_SYNC} stands for a synchronous master. */
    private static List<Acknowledgement> acknowledgementsOf(Replicas replicas) {
        return replicas == Replicas.PLAIN_PAIR
                ? List.of(Acknowledgement.ALL_IN_SYNC, Acknowledgement.MASTER_ALONE)
                : List.of(Acknowledgement.ALL_IN_SYNC, Acknowledgement.ALL_CONNECTED, Acknowledgement.MASTER_ALONE);
    }

    boolean hasFixedRoles() {
        return replicas == Replicas.PLAIN_PAIR;
    }

    @Override
    public String toString() {
        return nodes + "," + replicas + "," + acknowledgement + "," + (busy ? "busy" : "idle") + "," + dials;
    }
}
