package io.github.raftns.cli.command;

import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.rpc.model.HostPort;

/**
 * Holds one node's response, or the reason why there is none.
 *
 * @param value null when there is a failure
 * @param failure null when there is a value
 */
public record Answer<T>(HostPort address, T value, CallFailed failure) {
    public boolean given() {
        return failure == null;
    }

    /** Returns why there is no value, or null if there is one. */
    public String problem() {
        return given() ? null : failure.getMessage();
    }
}
