package io.github.raftns.rpc.client;

import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.Response;
import java.util.concurrent.CompletionStage;

/** Answers the requests that a server sends over a client connection. */
@FunctionalInterface
public interface RequestAnswerer {
    /**
     * Called on the connection's event loop, in the order of the requests; must not block.
     *
     * @return the reply, which any thread may complete. An exception or a failed stage is answered with
     *     {@code SYSTEM_ERROR}. The reply to a oneway request is dropped
     */
    CompletionStage<Response> answer(IncomingRequest request);
}
