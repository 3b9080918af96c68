package io.github.raftns.client.cluster;

import io.github.raftns.rpc.client.RequestAnswerer;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Sends requests over a connection to one node that nobody else uses. When the node is marked down, for any reason and
 * by any part of the client, the connection is closed and {@link #lost} completes; its user then opens another. Any
 * thread; results complete on the event loop.
 */
public interface DedicatedConnection extends AutoCloseable {
    HostPort node();

    /**
     * Sends a request to this node, without retries.
     *
     * @return any answer; fails with {@code RpcException} when none came. A timeout counts against the node's health
     *     for the whole client
     */
    CompletableFuture<IncomingResponse> send(OutgoingRequest request, Duration timeout);

    /**
     * Sets the handler of the node's requests with this code. Call it before sending a request that triggers them.
     * Codes without an answerer are answered as not supported.
     */
    void answerBy(int code, RequestAnswerer answerer);

    /** Completes, normally, once the connection is of no use any more; the text says why. */
    CompletableFuture<String> lost();

    /** Marks the node down for the whole client until it answers a probe, unless it is the only node. */
    void abandon(String reason);

    @Override
    void close();
}
