package io.github.raftns.client.cluster;

import io.github.raftns.rpc.client.RequestAnswerer;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Carries requests over one connection to one node, by TCP or in a test's memory. It never reconnects. Any thread. */
public interface Transport {
    boolean isOpen();

    /** Returns the response, whatever its code. The future fails with {@link RpcException} if none came. */
    CompletableFuture<IncomingResponse> send(OutgoingRequest request, Duration timeout);

    /** Sets the handler of the node's requests with this code. */
    void answerBy(int code, RequestAnswerer answerer);

    /** Completes, normally, once the connection has ended, whoever ended it. */
    CompletableFuture<Void> onClose();

    /** Ends the connection; what is pending fails as {@link RpcException.Kind#CLOSED}. Returns at once. */
    void close();
}
