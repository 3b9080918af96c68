package io.github.raftns.agent.decision;

/** Does the work of one part. Each poll compares what the client has with what it should have, so a failed step is due again. */
interface PartController {
    /** Finds new topics, producers and consumers. This costs more than a poll, and comes before every fifth. */
    default void scan() {}

    /** Comes before the {@link BrokerMonitor} judges the brokers. */
    default void observe() {}

    void poll();

    /** Leaves the client to itself until the next scan. It is called instead of each poll while the part is off. */
    void stop();
}
