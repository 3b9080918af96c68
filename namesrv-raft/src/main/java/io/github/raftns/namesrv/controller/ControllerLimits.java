package io.github.raftns.namesrv.controller;

import java.time.Duration;

/**
 * How much the leader's desk takes in.
 *
 * @param jobs registrations waiting or under way, and direct commands under way, each
 * @param topics of all those registrations together; one with more is taken when it is alone
 * @param waitingPerBroker registrations of one broker name that wait for the one under way
 * @param partBytes a change bigger than this goes as several entries (design D7)
 * @param confirmation how long a majority is waited for for a command that seems to change nothing
 */
public record ControllerLimits(int jobs, long topics, int waitingPerBroker, int partBytes, Duration confirmation) {
    public static final ControllerLimits DEFAULT =
            new ControllerLimits(4_096, Long.MAX_VALUE, 64, 256 << 10, Duration.ofSeconds(1));

    /** What a topic takes that was read and waits, and what it becomes on its way into the log. */
    private static final int TOPIC_BYTES = 500;

    private static final int HEAP_SHARE = 4;

    /** Three hundred brokers with ten thousand topics, by way of three nodes, would fill any heap. */
    public static ControllerLimits forHeap(long heapBytes) {
        return new ControllerLimits(
                DEFAULT.jobs,
                heapBytes / HEAP_SHARE / TOPIC_BYTES,
                DEFAULT.waitingPerBroker,
                DEFAULT.partBytes,
                DEFAULT.confirmation);
    }

    /** With any number of topics. */
    ControllerLimits(int jobs, int waitingPerBroker, int partBytes, Duration confirmation) {
        this(jobs, Long.MAX_VALUE, waitingPerBroker, partBytes, confirmation);
    }

    public ControllerLimits {
        if (jobs < 1 || topics < 1 || waitingPerBroker < 1 || partBytes < 1) {
            throw new IllegalArgumentException("every limit must be at least 1");
        }
    }
}
