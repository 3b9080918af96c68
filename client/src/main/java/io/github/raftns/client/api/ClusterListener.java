package io.github.raftns.client.api;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Term;

/**
 * Receives changes of leader, node health and cluster identity, for logs, alerts and tests. It gets one event at a time,
 * in order, on a thread that nothing else needs, so it may block. An exception that it throws is logged and otherwise
 * ignored.
 */
public interface ClusterListener {
    /** A leader is known in a term newer than all before. */
    default void leaderChanged(Member leader, Term term) {}

    /**
     * The health of a node has changed. A node that is {@link NodeHealth#LEFT} gets only probes.
     *
     * @param reason a text for people
     */
    default void healthChanged(HostPort node, NodeHealth before, NodeHealth now, String reason) {}

    /**
     * The client has moved to another cluster, or to another history of the same one, and has forgotten what it knew,
     * such as the highest index that it has read. Both arguments are values of {@code raft.clusterId}. If they are equal,
     * the cluster was restored, recovered, migrated, founded anew or rolled back, and acknowledged writes may be missing.
     * {@link ClusterView#historyId} names the present history.
     */
    default void clusterReplaced(String formerId, String id) {}
}
