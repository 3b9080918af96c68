package io.github.raftns.namesrv.controller;

import java.time.Duration;

/**
 * Limits how much work the {@link Controller} accepts.
 *
 * @param jobs the most registrations that are queued or running and, separately, the most admin commands in flight
 * @param topics the most topics in all those registrations together; a larger registration is accepted when it is alone
 * @param waitingPerBroker the most registrations of one broker name that wait behind the running one
 * @param partBytes a change larger than this is written as several log entries
 * @param confirmation how long to wait for a quorum to confirm that a command changes nothing
 */
public record ControllerLimits(int jobs, long topics, int waitingPerBroker, int partBytes, Duration confirmation) {
    public static final ControllerLimits DEFAULT =
            new ControllerLimits(4_096, Long.MAX_VALUE, 64, 256 << 10, Duration.ofSeconds(1));

    /** The heap that one topic needs from parsing until it is in the log. */
    private static final int TOPIC_BYTES = 500;

    private static final int HEAP_SHARE = 4;

    /** Bounds the topics by the heap: 300 brokers with 10,000 topics, through three nodes, would fill any heap. */
    public static ControllerLimits forHeap(long heapBytes) {
        return new ControllerLimits(
                DEFAULT.jobs,
                heapBytes / HEAP_SHARE / TOPIC_BYTES,
                DEFAULT.waitingPerBroker,
                DEFAULT.partBytes,
                DEFAULT.confirmation);
    }

    /** Creates limits with no bound on topics. */
    ControllerLimits(int jobs, int waitingPerBroker, int partBytes, Duration confirmation) {
        this(jobs, Long.MAX_VALUE, waitingPerBroker, partBytes, confirmation);
    }

    public ControllerLimits {
        if (jobs < 1 || topics < 1 || waitingPerBroker < 1 || partBytes < 1) {
            throw new IllegalArgumentException("every limit must be at least 1");
        }
    }
}
