package io.github.raftns.lab.rocketmq;

/** Lists the kinds of consumer that a {@link StockApplication} can run. */
public enum ConsumeMode {
    PUSH,
    /** Needs a 5.x client and {@link BrokerSpec#forPopConsumers}. With the gRPC client, it is a simple consumer. */
    POP,
    /** A push consumer that locks its queues. */
    ORDERLY,
    /** A push consumer that keeps its offsets in a file. Unlike the others, it starts an unknown queue at its end. */
    BROADCASTING,
    /** Needs client 4.7 or newer. */
    LITE_PULL
}
