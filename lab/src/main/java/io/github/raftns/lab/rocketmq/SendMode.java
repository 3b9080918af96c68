package io.github.raftns.lab.rocketmq;

/** Lists the ways in which a {@link StockApplication} can send. */
public enum SendMode {
    SYNC,
    ASYNC,
    /** With a queue selector, so the client never retries. */
    ORDERED,
    /** Every transaction commits. */
    TRANSACTIONAL
}
