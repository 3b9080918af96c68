package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.ClusterName;
import java.util.Objects;

/** Asks for the topics of one cluster: {@code CLUSTER_TOPICS} (code 224). */
public record ClusterTopicsRequest(ClusterName cluster) implements Request {
    public ClusterTopicsRequest {
        Objects.requireNonNull(cluster, "cluster");
    }
}
