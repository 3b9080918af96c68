package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.request.access.AccessDecision;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;

/** Takes the operator's membership, backup, recovery and upgrade commands. Never blocks or completes exceptionally. */
@FunctionalInterface
public interface ClusterAdministration {
    /**
     * Describes the sender of a command.
     *
     * @param access whether it is a verified admin, or has signed with the token
     * @param host the address of the socket's own peer
     * @param address its address for the history of events
     */
    record RequestOrigin(AccessDecision access, String host, String address) {}

    /**
     * @param request the bytes of an {@code AdminRequest}, which are read before this returns
     * @return the bytes of an {@code AdminReply}
     */
    CompletionStage<byte[]> handle(ByteBuffer request, RequestOrigin sender);
}
