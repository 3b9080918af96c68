package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Calls other nodes at their Raft addresses. Never blocks; every call completes, with empty if there is no answer.
 *
 * <p>These calls are how a node learns the cluster's feature level, so they must be readable at every level. A
 * receiver ignores the fields that it does not know.
 */
public interface PeerCalls {
    CompletionStage<Optional<HelloReply>> hello(HostPort address, Hello hello);

    CompletionStage<Optional<AdminReply>> administer(HostPort address, AdminRequest request);

    /** Returns whether a node that gave no answer is running, but has failed the TLS handshake. */
    default boolean hasFailedHandshakes() {
        return false;
    }
}
