package io.github.raftns.client.api;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Term;

/**
 * Receives changes of leader, node health and cluster identity, for logs, alerts and tests. It is called on the
 * client's own threads and must not block. An exception that it throws is logged and otherwise ignored.
 */
public interface ClusterListener {
    /** A leader is known in a term newer than all before. */
    default void leaderChanged(Member leader, Term term) {}

    /**
     * The health of a node has changed. A node that is {@link Standing#LEFT} gets only probes.
     *
     * @param reason a text for people
     */
    default void standingChanged(HostPort node, Standing before, Standing now, String reason) {}

    /**
     * All responding nodes belong to another cluster than before. If both ids are equal, the cluster's state was rolled
     * back, as by a restored backup, and its leaders have been behind what this client had seen for forty seconds. The
     * client forgets what it knew, such as the highest index that it has read.
     */
    default void clusterReplaced(String formerId, String id) {}
}
