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
     * @param access whether it is a verified admin
     * @param host the address of the socket's own peer
     * @param address its address for the history of events
     * @param onLoopback whether the socket's own peer is a loopback address, with no sign of a proxy
     */
    record RequestOrigin(AccessDecision access, String host, String address, boolean onLoopback) {}

    /**
     * @param request the bytes of an {@code AdminRequest}, which are read before this returns
     * @return the bytes of an {@code AdminReply}
     */
    CompletionStage<byte[]> handle(ByteBuffer request, RequestOrigin sender);
}
