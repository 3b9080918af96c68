package io.github.raftns.cli.node;

import io.github.raftns.rpc.model.HostPort;

/**
 * Holds one node's response, or the reason why there is none.
 *
 * @param value null when there is a failure
 * @param failure null when there is a value
 */
public record Answer<T>(HostPort address, T value, CallFailed failure) {
    /** Makes a call on an open connection, and returns its result or its failure. */
    public static <T> Answer<T> of(NodeConnection node, NodeConnection.Call<T> request) {
        try {
            return new Answer<>(node.address(), request.sendTo(node), null);
        } catch (CallFailed failed) {
            return new Answer<>(node.address(), null, failed);
        }
    }

    public boolean given() {
        return failure == null;
    }

    /** Returns why there is no value, or null if there is one. */
    public String problem() {
        return given() ? null : failure.getMessage();
    }
}
