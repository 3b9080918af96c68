package io.github.raftns.rpc.auth;

import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.time.WallClock;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adds an access key and a signature to requests that are about to be sent. Thread-safe. */
@FunctionalInterface
public interface RequestSigner {
    /** Leaves every request as it is. */
    RequestSigner NONE = request -> request;

    OutgoingRequest sign(OutgoingRequest request);

    /** Returns a signer for brokers, which know only RocketMQ's signature. */
    static RequestSigner stock(Credentials credentials) {
        return request -> {
            SortedMap<String, String> fields = new TreeMap<>(request.extFields());
            fields.put(SignedRequest.ACCESS_KEY, credentials.accessKey());
            fields.put(
                    Signatures.STOCK_FIELD,
                    Signatures.stock(
                            credentials.secret(), fields, request.body().buffer()));
            return new OutgoingRequest(request.code(), fields, request.body(), request.oneway());
        };
    }

    /**
     * Returns a signer for nodes, whose signature also covers the request code and the time. It does not sign what a
     * proxy relays for others. It adds no stock signature either, which could be replayed for ever.
     */
    static RequestSigner forNodes(Credentials credentials, WallClock clock) {
        return request -> {
            if (request.extFields().containsKey(ExtensionFields.RELAYED)) {
                return request;
            }
            SortedMap<String, String> fields = new TreeMap<>(request.extFields());
            fields.put(SignedRequest.ACCESS_KEY, credentials.accessKey());
            fields.put(Signatures.TIME_FIELD, Long.toString(clock.millis()));
            fields.put(
                    Signatures.NATIVE_FIELD,
                    Signatures.withCode(
                            credentials.secret(),
                            request.code(),
                            fields,
                            request.body().buffer()));
            return new OutgoingRequest(request.code(), fields, request.body(), request.oneway());
        };
    }
}
