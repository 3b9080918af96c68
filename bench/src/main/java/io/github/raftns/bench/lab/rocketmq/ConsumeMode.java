package io.github.raftns.bench.lab.rocketmq;

/** Lists the kinds of consumer that a {@link StockApplication} can run. */
public enum ConsumeMode {
    PUSH,
    /** A push consumer that locks its queues. */
    ORDERLY,
    /** Needs client 4.7 or newer. */
    LITE_PULL
}
