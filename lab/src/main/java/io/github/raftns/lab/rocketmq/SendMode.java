package io.github.raftns.lab.rocketmq;

/** Lists the ways in which a {@link StockApplication} can send. */
public enum SendMode {
    SYNC,
    ASYNC,
    /** Each synchronous batch has one message. */
    BATCH,
    /** With a queue selector, and asynchronous. With the gRPC client, these are FIFO messages. */
    ORDERED_ASYNC,
    /** With a queue selector, so the client never retries. */
    ORDERED,
    /** Every transaction commits. */
    TRANSACTIONAL
}
