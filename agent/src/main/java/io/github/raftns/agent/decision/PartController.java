package io.github.raftns.agent.decision;

/** Does the work of one part. Each poll compares the client's actual and desired state, so failed steps are retried. */
interface PartController {
    /** Finds new topics, producers and consumers. This costs more than a poll, and comes before every fifth. */
    default void scan() {}

    /** Gathers facts in each poll, before the {@link BrokerMonitor} updates the health of the brokers. */
    default void observe() {}

    void poll();

    /** Leaves the client to itself until the next scan. It is called instead of each poll while the part is off. */
    void stop();
}
