package io.github.raftns.client.proxy;

import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.Reply;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts the requests of stock clients to native calls, and their replies back. Only the ext-fields of raftns differ.
 */
final class Translation {
    private Translation() {}

    /**
     * A read is never older than what any peer of this proxy has received before; but a route that has not changed
     * since it was last told in its dialect may be confirmed by a node that is behind.
     */
    static Call toCall(IncomingRequest request, Call.Kind kind, Duration timeout) {
        SortedMap<String, String> fields = withoutOurs(request.extFields());
        fields.put(ExtensionFields.RELAYED, "1");
        return new Call(
                request.code(),
                fields,
                request.body(),
                kind,
                kind == Call.Kind.READ ? Freshness.seen() : Freshness.local(),
                timeout);
    }

    /**
     * A lookup whose answer has the dialect that its asker reads: our own requests name a version that reads the newer.
     *
     * @param tag of the route that is known here; empty when there is none
     */
    static Call lookup(IncomingRequest request, boolean standardJson, String tag, Duration timeout) {
        Call toCall = toCall(request, Call.Kind.READ, timeout);
        Call tagged = tag.isEmpty() ? toCall : toCall.with(ExtensionFields.TAG, tag);
        return standardJson ? tagged : tagged.with(ExtensionFields.LEGACY_JSON, "1");
    }

    /**
     * What the node would have answered a stock peer.
     *
     * @param code of the request
     */
    static Response answer(int code, Reply reply) {
        SortedMap<String, String> fields = withoutOurs(reply.response().extFields());
        // as in stock, the reply that there is no such item has ext-fields, and none in them
        boolean hasFields =
                !fields.isEmpty() || (code == RequestCode.GET_KV && reply.code() == ResponseCode.QUERY_NOT_FOUND);
        return new Response(reply.code(), reply.response().remark(), hasFields ? fields : null, reply.body());
    }

    private static SortedMap<String, String> withoutOurs(SortedMap<String, String> fields) {
        SortedMap<String, String> rest = new TreeMap<>(fields);
        rest.keySet().removeIf(ExtensionFields::isOurs);
        return rest;
    }
}
