package io.github.raftns.client.proxy;

import io.github.raftns.rpc.auth.SignedRequest;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.InvalidRequest;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.UnsupportedRequest;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.Peer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What a stock peer asks, and what became of it. */
final class StockCall implements Call {
    private final RequestHeader header;
    private final Request request;
    private final IncomingRequest asSent;

    Response response;
    boolean closed;

    private StockCall(int code, Extensions extensions, Request request, Map<String, String> fields) {
        this.header = new RequestHeader(code, 407, 1, false, HeaderForm.JSON, extensions);
        this.request = request;
        this.asSent = new IncomingRequest(code, new TreeMap<>(fields), EncodedBody.utf8("body"));
    }

    /** How it was decoded matters to lookups alone. */
    static StockCall of(int code, Map<String, String> fields) {
        return new StockCall(code, null, new UnsupportedRequest(code), fields);
    }

    static StockCall extended(int code) {
        return new StockCall(code, Extensions.PLAIN, new UnsupportedRequest(code), Map.of());
    }

    static StockCall invalid(int code, String problem) {
        return new StockCall(code, null, new InvalidRequest(code, problem), Map.of());
    }

    static StockCall lookup(String topic, boolean standardJson, String zone) {
        return new StockCall(
                RequestCode.LOOKUP_ROUTE,
                null,
                new LookupRouteRequest(new TopicName(topic), standardJson, zone),
                Map.of("topic", topic));
    }

    static StockCall signedLookup(String topic, String signature) {
        return new StockCall(
                RequestCode.LOOKUP_ROUTE,
                null,
                new LookupRouteRequest(new TopicName(topic), true, null),
                Map.of("topic", topic, "AccessKey", "reader", "Signature", signature));
    }

    static StockCall lookup(String topic) {
        return lookup(topic, true, null);
    }

    boolean isOpen() {
        return response == null && !closed;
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
        return Optional.of(new SignedRequest(
                        asSent.code(), asSent.extFields(), asSent.body().buffer()))
                .filter(signed -> signed.accessKey() != null);
    }

    @Override
    public boolean isRelayed() {
        return false;
    }

    @Override
    public IncomingRequest asSent() {
        return asSent;
    }

    @Override
    public Peer peer() {
        throw new UnsupportedOperationException("nobody is asked back");
    }

    @Override
    public void reply(Response given) {
        end();
        response = given;
    }

    @Override
    public void closeInstead() {
        end();
        closed = true;
    }

    private void end() {
        if (!isOpen()) {
            throw new IllegalStateException("answered twice");
        }
    }
}
