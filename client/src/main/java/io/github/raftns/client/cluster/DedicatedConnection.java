package io.github.raftns.client.cluster;

import io.github.raftns.rpc.client.RequestAnswerer;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A connection to one node that nobody else uses. When the node is left, for whatever reason and whoever noticed, the
 * connection is closed and {@link #lost} completes: open another one then. Any thread; results complete on event loops.
 */
public interface DedicatedConnection extends AutoCloseable {
    HostPort node();

    /**
     * Asks this node; nothing is retried.
     *
     * @return any answer; fails with {@code RpcException} when none came. A node that lets the timeout pass is doubted
     *     by the whole client
     */
    CompletableFuture<IncomingResponse> send(OutgoingRequest request, Duration timeout);

    /**
     * How this side answers what the node asks on the connection; say so before sending the request that makes it ask.
     * Codes without an answerer are answered as not supported.
     */
    void answerBy(int code, RequestAnswerer answerer);

    /** Completes, normally, once the connection is of no use any more; the text says why. */
    CompletableFuture<String> lost();

    /**
     * The node is well no more as far as its user can tell: the whole client leaves it until it answers a question, unless
     * there is no other.
     */
    void abandon(String reason);

    @Override
    void close();
}
