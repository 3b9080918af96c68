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
     * @return the answer, given by any thread; a failure, here or later, is answered {@code SYSTEM_ERROR}. Of a oneway
     *     request it is not sent
     */
    CompletionStage<Response> answer(IncomingRequest request);
}
