package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.EncodedBody;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds the reply to a request.
 *
 * @param remark error text, null on success
 * @param extFields null leaves {@code extFields} out of the header, an empty map writes {@code {}}: which of the two
 *     stock sends depends on the request code; sorted, unmodifiable
 * @param body empty = no body
 */
public record Response(int code, String remark, SortedMap<String, String> extFields, EncodedBody body) {
    private static final Response OK = new Response(ResponseCode.SUCCESS, null, null, EncodedBody.EMPTY);

    public Response {
        Objects.requireNonNull(body, "body");
        if (extFields != null) {
            extFields = Collections.unmodifiableSortedMap(new TreeMap<>(extFields));
        }
    }

    public static Response ok() {
        return OK;
    }

    public static Response ok(EncodedBody body) {
        return new Response(ResponseCode.SUCCESS, null, null, body);
    }

    public static Response ok(SortedMap<String, String> extFields, EncodedBody body) {
        return new Response(ResponseCode.SUCCESS, null, Objects.requireNonNull(extFields, "extFields"), body);
    }

    public static Response error(int code, String remark) {
        return new Response(code, Objects.requireNonNull(remark, "remark"), null, EncodedBody.EMPTY);
    }

    /** Returns this response with the stamp's fields added. */
    public Response stamped(NodeStamp stamp) {
        SortedMap<String, String> fields = extFields == null ? new TreeMap<>() : new TreeMap<>(extFields);
        fields.put(ExtensionFields.INDEX, stamp.index().toString());
        fields.put(ExtensionFields.TERM, stamp.term().toString());
        fields.put(ExtensionFields.NODE, stamp.node());
        fields.put(ExtensionFields.AGE, Long.toString(stamp.leaderAgeMillis()));
        if (!stamp.leader().isEmpty()) {
            fields.put(ExtensionFields.LEADER, stamp.leader());
        }
        return new Response(code, remark, fields, body);
    }
}
