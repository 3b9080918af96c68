package io.github.raftns.cli.topics;

/**
 * Holds the offsets of the messages that a queue stores.
 *
 * @param start the offset of the oldest message
 * @param end the offset that the next message will get
 */
record QueueRange(long start, long end) {
    /** Returns how many stored messages a consumer reads from this offset on. */
    long countFrom(long offset) {
        return Math.max(0, end - Math.max(start, offset));
    }
}
