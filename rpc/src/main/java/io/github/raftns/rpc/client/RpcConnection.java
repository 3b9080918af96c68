package io.github.raftns.rpc.client;

import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Sends requests over one connection to one server. It never reconnects, so its owner must open a new one. Any thread
 * may call it. Results complete on the connection's event loop, so callbacks must not block.
 */
public final class RpcConnection {
    private final ClientChannel channel;
    private final RequestSigner signer;

    RpcConnection(ClientChannel channel, RequestSigner signer) {
        this.channel = channel;
        this.signer = signer;
    }

    /** Returns the address as it was passed to {@code connect}, unresolved. */
    public HostPort remote() {
        return channel.remote();
    }

    public boolean isOpen() {
        return channel.isOpen();
    }

    /** Returns whether any frame has arrived on this connection. */
    public boolean hasRead() {
        return channel.hasRead();
    }

    /**
     * Sends a request and returns the future of its response.
     *
     * @param timeout the time from this call until the response
     * @return the response, whatever its code; fails with {@link RpcException} if none arrives. Cancelling it does not
     *     withdraw the request
     * @throws IllegalArgumentException for a oneway request
     */
    public CompletableFuture<IncomingResponse> send(OutgoingRequest request, Duration timeout) {
        if (request.oneway()) {
            throw new IllegalArgumentException("a oneway request has no answer; use sendOneway");
        }
        return channel.send(signer.sign(request), timeout);
    }

    /** Sends a oneway request. The future completes when it is written, or fails with {@link RpcException}. */
    public CompletableFuture<Void> sendOneway(OutgoingRequest request) {
        return channel.sendOneway(signer.sign(request.oneway() ? request : request.asOneway()));
    }

    /**
     * Sets or replaces the answerer for the server's requests with this code, which are otherwise answered "not
     * supported". It takes effect before any request that this thread sends afterwards.
     */
    public void answerBy(int code, RequestAnswerer answerer) {
        channel.answerBy(code, Objects.requireNonNull(answerer, "answerer"));
    }

    /** Returns a future that completes when either side has closed the connection. */
    public CompletableFuture<Void> onClose() {
        return channel.onClose();
    }

    /** Closes the connection and returns at once. Pending calls fail as {@code CLOSED}. */
    public void close() {
        channel.close();
    }
}
