package io.github.raftns.namesrv.simulation.pairs;

import java.util.ArrayList;
import java.util.List;

/**
 * Describes the cluster and the one broker name of a run.
 *
 * @param busy whether the master is sent messages during the events
 */
record Setup(int nodes, Replicas replicas, boolean busy, Dials dials) {
    static final List<Setup> ALL = List.copyOf(all());

    enum Replicas {
        /** A synchronous master and its slave, without a controller. */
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
                for (Dials dials : Dials.values()) {
                    all.add(new Setup(nodes, replicas, false, dials));
                    all.add(new Setup(nodes, replicas, true, dials));
                }
            }
        }
        return all;
    }

    @Override
    public String toString() {
        return nodes + "," + replicas + "," + (busy ? "busy" : "idle") + "," + dials;
    }
}
