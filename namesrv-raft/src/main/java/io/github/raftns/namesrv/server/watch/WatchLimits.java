package io.github.raftns.namesrv.server.watch;

import java.time.Duration;

/**
 * Holds the limits on the memory, traffic and time that watches may cost a node.
 *
 * @param watchesOfConnection watches on one connection; one more is refused
 * @param topicsOfWatch topics that one watch may name; a client that needs more should watch all topics
 * @param bytesMax the heap that all watches of the node may take; beyond it the reply is {@code SYSTEM_BUSY}
 * @param topicsOfMessage topics in one message
 * @param goneMax topics without a route that are remembered, so that a watch can resume where it was
 * @param unseenMax changes that may wait for the watch thread, counting each replaced topic; with more, every watch
 *     starts over
 * @param messagesOfSecond messages sent per second at most; each further 2 KiB of a message counts as another. Changes
 *     that come meanwhile are sent together
 * @param heartbeat a watcher that got no message for this long is sent the node's applied index
 * @param answerMax a watcher that does not answer for this long is disconnected
 * @param unwatchedMax how long a watcher may be away and still resume. For that long a node without any watch keeps
 *     recording changes, and every node remembers a topic without a route
 * @param aheadMax how long a watcher that is ahead of this node waits before it starts over with a snapshot
 */
public record WatchLimits(
        int watchesOfConnection,
        int topicsOfWatch,
        long bytesMax,
        int topicsOfMessage,
        int goneMax,
        int unseenMax,
        int messagesOfSecond,
        Duration heartbeat,
        Duration answerMax,
        Duration unwatchedMax,
        Duration aheadMax) {
    /** The memory for watches is at least this, which holds the largest watch that a request can name. */
    static final long BYTES_MIN = 768 << 10;

    private static final int HEAP_SHARE = 16;

    public static final WatchLimits DEFAULT = new WatchLimits(
            4,
            1_024,
            64L << 20,
            150,
            65_536,
            500_000,
            100_000,
            Duration.ofSeconds(5),
            Duration.ofSeconds(30),
            Duration.ofMinutes(10),
            Duration.ofSeconds(10));

    public WatchLimits {
        if (watchesOfConnection < 1
                || topicsOfWatch < 1
                || bytesMax < 1
                || topicsOfMessage < 1
                || goneMax < 1
                || unseenMax < 1
                || messagesOfSecond < 1) {
            throw new IllegalArgumentException("every limit must be at least 1");
        }
    }

    /** @param heapBytes what the heap may grow to; a sixteenth of it is for watches */
    public static WatchLimits forHeap(long heapBytes) {
        return DEFAULT.withBytesMax(Math.max(BYTES_MIN, heapBytes / HEAP_SHARE));
    }

    WatchLimits withBytesMax(long max) {
        return new WatchLimits(
                watchesOfConnection,
                topicsOfWatch,
                max,
                topicsOfMessage,
                goneMax,
                unseenMax,
                messagesOfSecond,
                heartbeat,
                answerMax,
                unwatchedMax,
                aheadMax);
    }
}
