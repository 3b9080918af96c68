package io.github.raftns.rpc.message;

/** Asks for all clusters and brokers: {@code CLUSTER_INFO} (code 106). */
public record ClusterInfoRequest() implements Request {}
