package io.github.raftns.bench.cluster;

import io.github.raftns.rpc.model.HostPort;

/** A way to lose the leader of a cluster, and to have it back. Main thread, save for {@link #strike}. */
public interface LeaderLoss {
    /** A node that will stay, while the present leader leads. */
    HostPort survivor() throws InterruptedException;

    /** From now on, or soon, the leader answers nobody. Any thread. */
    void strike() throws InterruptedException;

    /** Whether it has come to that. Any thread. */
    boolean isOver();

    /** The lost node is back, and the cluster whole. */
    void heal() throws InterruptedException;
}
