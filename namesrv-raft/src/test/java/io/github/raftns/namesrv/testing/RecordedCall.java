package io.github.raftns.namesrv.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.auth.SignedRequest;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.Peer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Fakes a call and records its single reply. */
public final class RecordedCall implements Call {
    private final RequestHeader header;
    private final Request request;
    private final Peer peer;
    private final CompletableFuture<Response> replied = new CompletableFuture<>();
    private IncomingRequest sent;
    private Response response;
    private boolean closed;

    public RecordedCall(RequestHeader header, Request request, Peer peer) {
        this.header = header;
        this.request = request;
        this.peer = peer;
    }

    /** Returns a call whose request is signed with the admin token. */
    public static RecordedCall ofAdmin(NativeRequest request, Peer peer, AdminToken token, long nowMillis) {
        RecordedCall call =
                new RecordedCall(new RequestHeader(request.code(), 0, 1, false, HeaderForm.JSON, null), request, peer);
        String signature = token.sign(request.code(), request.body().buffer(), nowMillis);
        call.sent =
                new IncomingRequest(request.code(), new TreeMap<>(Map.of(AdminToken.FIELD, signature)), request.body());
        return call;
    }

    public boolean isAnswered() {
        return response != null;
    }

    public CompletionStage<Response> whenAnswered() {
        return replied;
    }

    public boolean isClosed() {
        return closed;
    }

    public Response answer() {
        assertThat(response).as("the answer").isNotNull();
        return response;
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
    public Optional<SignedRequest> signed() {
        return Optional.empty();
    }

    @Override
    public boolean isRelayed() {
        return false;
    }

    @Override
    public IncomingRequest asSent() {
        assertThat(sent).as("the request as it was sent").isNotNull();
        return sent;
    }

    @Override
    public Peer peer() {
        return peer;
    }

    @Override
    public void reply(Response given) {
        end();
        response = given;
        replied.complete(given);
    }

    @Override
    public void closeInstead() {
        end();
        closed = true;
    }

    private void end() {
        if (response != null || closed) {
            throw new IllegalStateException("answered twice");
        }
    }
}
