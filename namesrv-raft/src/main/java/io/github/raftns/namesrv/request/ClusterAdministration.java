package io.github.raftns.namesrv.request;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;

/** Takes the operator's membership, backup, recovery and upgrade commands. Never blocks or completes exceptionally. */
@FunctionalInterface
public interface ClusterAdministration {
    /**
     * @param request the bytes of an {@code AdminRequest}, which are read before this returns
     * @param requester the address of the caller, for the history of events
     * @param fromLoopback whether the socket's own peer is a loopback address, with no sign of a proxy
     * @return the bytes of an {@code AdminReply}
     */
    CompletionStage<byte[]> handle(ByteBuffer request, String requester, boolean fromLoopback);
}
