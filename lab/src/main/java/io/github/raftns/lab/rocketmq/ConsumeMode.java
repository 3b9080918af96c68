package io.github.raftns.lab.rocketmq;

/** Lists the kinds of consumer that a {@link StockApplication} can run. */
public enum ConsumeMode {
    PUSH,
    /** A push consumer that locks its queues. */
    ORDERLY,
    /** A push consumer that keeps its offsets in a file. Unlike the others, it starts an unknown queue at its end. */
    BROADCASTING,
    /** Needs client 4.7 or newer. */
    LITE_PULL
}
