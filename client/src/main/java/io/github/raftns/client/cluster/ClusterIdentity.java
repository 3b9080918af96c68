package io.github.raftns.client.cluster;

import io.github.raftns.rpc.wire.NodeStatus;

/**
 * Names the cluster that a node belongs to. Both ids are empty until a node has reported them.
 *
 * @param clusterId the configured {@code raft.clusterId}, which outlasts a restore, a recovery and a migration
 * @param historyId changes with each of these; indexes, terms and sessions belong to it, and requests carry it
 */
record ClusterIdentity(String clusterId, String historyId) {
    static final ClusterIdentity UNKNOWN = new ClusterIdentity("", "");

    static ClusterIdentity of(NodeStatus status) {
        return new ClusterIdentity(status.getConfiguredClusterId(), status.getClusterId());
    }

    /** Returns whether the node runs the same cluster in a later history, which started from the state of this one. */
    boolean isContinuedBy(NodeStatus status) {
        return clusterId.equals(of(status).clusterId())
                && status.getAncestorIdsList().contains(historyId);
    }

    /** Says how this identity differs from the expected one, for a message. */
    String differenceFrom(ClusterIdentity expected) {
        return clusterId.equals(expected.clusterId)
                ? "history " + historyId + " of the cluster and not to " + expected.historyId
                : "cluster " + clusterId + " and not to " + expected.clusterId;
    }
}
