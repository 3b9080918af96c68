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
     * Converts a request. A read is never older than what any client of this proxy has received before, except that a
     * node that is behind may confirm that a cached route is unchanged.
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
     * Converts a lookup. It asks for legacy JSON if the caller needs that, as the proxy's own version implies standard.
     *
     * @param tag of the route that is cached; empty when there is none
     */
    static Call lookup(IncomingRequest request, boolean standardJson, String tag, Duration timeout) {
        Call toCall = toCall(request, Call.Kind.READ, timeout);
        Call tagged = tag.isEmpty() ? toCall : toCall.with(ExtensionFields.TAG, tag);
        return standardJson ? tagged : tagged.with(ExtensionFields.LEGACY_JSON, "1");
    }

    /**
     * Converts a reply into the response that the node would have given to a stock client.
     *
     * @param code of the request
     */
    static Response answer(int code, Reply reply) {
        SortedMap<String, String> fields = withoutOurs(reply.response().extFields());
        // as in stock, the reply for a missing KV item has an empty map of ext-fields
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
