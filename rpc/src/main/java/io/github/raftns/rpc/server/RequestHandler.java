package io.github.raftns.rpc.server;

/** Handles the requests that an {@link RpcServer} receives, and learns of connections that open and close. */
public interface RequestHandler {
    /**
     * Called on the channel's event loop; must not block. The request's body view is valid only until this returns. The
     * reply may come later from any thread. An exception answers {@code SYSTEM_ERROR} and is logged.
     */
    void handle(Call call);

    /** Called on the channel's event loop after a connection was accepted. */
    default void opened(Peer peer) {}

    /** Called once, on the channel's event loop, when a connection has ended. No later reply reaches the peer. */
    default void closed(Peer peer, Ending ending) {}
}
