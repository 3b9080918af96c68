package io.github.raftns.client.cli;

import io.github.raftns.rpc.model.HostPort;

/**
 * Holds one node's response, or the reason why there is none.
 *
 * @param value null when there is a problem
 * @param problem null when there is a value
 */
record Answer<T>(HostPort address, T value, String problem) {
    boolean given() {
        return problem == null;
    }
}
