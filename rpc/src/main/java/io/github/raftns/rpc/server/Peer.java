package io.github.raftns.rpc.server;

import io.github.raftns.rpc.message.OutgoingRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Represents the client or broker at the other end of one accepted connection. */
public interface Peer {
    /** Returns an id that is unique within this process. */
    long connectionId();

    /**
     * Returns the peer's address, for logs. Behind a proxy that sent a PROXY header it is the announced address,
     * followed by {@code via} and the proxy's own. Never grant anything by it, since any peer may announce any address.
     */
    String remoteAddress();

    /** Returns the IP address of the socket's own peer. */
    String host();

    /** Returns the IP address that a PROXY header has announced, or else {@link #host}. Never grant anything by it. */
    default String announcedHost() {
        return host();
    }

    /** Returns whether the connection uses TLS. Event loop of this peer only, once a request has arrived. */
    boolean isTls();

    /** Returns the names in the peer's verified certificate, or none. The rules of {@link #isTls} apply. */
    List<String> certificateNames();

    /** Returns whether the socket comes from this host, and did not begin with a PROXY header. */
    boolean isLocal();

    /** Returns the handler's attachment, or null. Event loop of this peer only. */
    Object attachment();

    /** Attaches whatever the handler wants to keep for this connection. Event loop of this peer only. */
    void attach(Object attachment);

    /** Tells the server never to close this connection in favor of a new one. Event loop of this peer only. */
    default void keepAtConnectionLimit() {}

    /** Runs the task on this peer's event loop; dropped when the loop has shut down. Any thread. */
    void execute(Runnable task);

    /**
     * Sends a request to this peer over its own connection and reports whether it answered; the answer's content is
     * ignored. Nothing is sent before the peer has sent a request itself, nor while eight requests are unanswered.
     * These requests count as traffic, so they keep the connection from becoming idle.
     *
     * @param request not oneway
     * @return completes on the event loop, at the latest after the timeout, and never exceptionally. Any thread
     */
    CompletionStage<PeerAnswer> ask(OutgoingRequest request, Duration timeout);

    /**
     * Sends a oneway request to this peer over its own connection, in order with those of {@link #ask}. It arrives, or
     * the connection ends. There is no backpressure: what the peer does not read waits in memory.
     *
     * @param request oneway
     */
    void sendOneway(OutgoingRequest request);

    /** Stops reading, answers what is pending, then closes. Any thread. */
    void closeAfterReplies();
}
