package io.github.raftns.rpc.server;

import io.github.raftns.rpc.auth.SignedRequest;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import java.util.Optional;

/** Gives a {@link RequestHandler} one decoded request, its sender, and the means to reply. */
public interface Call {
    RequestHeader header();

    Request request();

    /**
     * Returns the undecoded request, for a proxy to relay. Call it before {@link RequestHandler#handle} returns.
     *
     * @throws IllegalStateException if the handler has returned
     */
    IncomingRequest asSent();

    /** Returns the signature, if the request names an access key. Valid only until the handler returns. */
    Optional<SignedRequest> signed();

    /** Returns whether a proxy relays the request for a stock client. Call it before the handler returns. */
    boolean isRelayed();

    Peer peer();

    /**
     * Sends the response. Any thread may call it, but a second call throws {@link IllegalStateException}. For a oneway
     * request, and on a closed channel, the response is dropped.
     */
    void reply(Response response);

    /**
     * Drops this request without a reply and closes its channel once every other pending request on it was answered.
     * That is the cheapest way to make a stock client move to another node. Any thread.
     */
    void closeInstead();
}
