package io.github.raftns.rpc.message;

/** Asks for all clusters and brokers: {@code CLUSTER_INFO} (code 106). */
public record ClusterInfoRequest() implements Request {
    @Override
    public <R> R accept(RequestVisitor<R> visitor) {
        return visitor.on(this);
    }
}
