package io.github.raftns.client.api;

/**
 * Describes the health of one node as the client sees it, from best to worst. Calls go to the best node there is. Every
 * node that is not {@link #HEALTHY} is probed in the background until it is.
 *
 * <pre>
 *           meaning                                                ended by
 * HEALTHY   responds, has a leader and keeps up
 * NEW       has not responded yet                                  its first response
 * SLOW      responds later than the others                         a quick response
 * NO_LEADER has no leader, or no leader contact for too long       a response that shows a leader
 * SILENT    unresponsive while no node is known to do better, or   any response
 *           lost two hedged reads in a row
 * LEFT      down: unresponsive while others respond, disconnected, any response
 *           unreachable, or not a node of this cluster
 * </pre>
 */
public enum NodeHealth {
    HEALTHY,
    NEW,
    SLOW,
    NO_LEADER,
    SILENT,
    LEFT;

    /** Returns whether the node may get calls, at least while there is no healthier node. */
    public boolean isUsable() {
        return this != LEFT;
    }

    public boolean isBetterThan(NodeHealth other) {
        return compareTo(other) < 0;
    }
}
