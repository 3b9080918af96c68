package io.github.raftns.rpc.server;

import io.github.raftns.rpc.auth.SignedRequest;
import io.github.raftns.rpc.codec.ExtFields;
import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.RequestDecoder;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Decodes one frame of a {@link ServerConnection} into a request and makes sure that it is answered at most once. */
final class ServerCall implements Call {
    private final ServerConnection connection;
    private final RequestHeader header;
    private final Request request;
    private final AtomicBoolean settled = new AtomicBoolean();
    private Frame frame; // event loop; null once the handler has returned

    ServerCall(ServerConnection connection, Frame frame) {
        this.connection = connection;
        this.header = RequestDecoder.header(frame.header());
        this.request = RequestDecoder.request(frame, header.extended());
        this.frame = frame;
    }

    /** Drops the reference to the frame, whose buffer is released once the handler has returned. */
    void releaseFrame() {
        frame = null;
    }

    @Override
    public RequestHeader header() {
        return header;
    }

    @Override
    public Request request() {
        return request;
    }

    @Override
    public IncomingRequest asSent() {
        return RequestDecoder.asSent(frame());
    }

    @Override
    public Optional<SignedRequest> signed() {
        ExtFields fields = frame().header().extFields();
        return fields.get(SignedRequest.ACCESS_KEY) == null
                ? Optional.empty()
                : Optional.of(new SignedRequest(
                        header.code(), fields.toMap(), frame.body().nioBuffer()));
    }

    @Override
    public boolean isRelayed() {
        return frame().header().extFields().get(ExtensionFields.RELAYED) != null;
    }

    private Frame frame() {
        if (frame == null) {
            throw new IllegalStateException("the handler of request " + header + " has returned");
        }
        return frame;
    }

    @Override
    public Peer peer() {
        return connection;
    }

    @Override
    public void reply(Response response) {
        Objects.requireNonNull(response, "response");
        if (!trySettle()) {
            throw new IllegalStateException("request " + header + " was already answered or given up");
        }
        connection.answer(header, response);
    }

    @Override
    public void closeInstead() {
        if (!trySettle()) {
            throw new IllegalStateException("request " + header + " was already answered or given up");
        }
        connection.giveUp(header);
    }

    /** Returns true only to the first caller, which must then answer the request or give it up. */
    boolean trySettle() {
        return settled.compareAndSet(false, true);
    }
}
