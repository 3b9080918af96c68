package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.EncodedBody;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds a received request in untyped form: one that a server sent to our client, or one that is to be forwarded. The
 * code that answers it interprets its fields and body.
 *
 * @param extFields sorted, unmodifiable; empty when none were sent
 * @param body a copy, empty when none was sent
 */
public record IncomingRequest(int code, SortedMap<String, String> extFields, EncodedBody body) {
    public IncomingRequest {
        extFields = Collections.unmodifiableSortedMap(new TreeMap<>(extFields));
        Objects.requireNonNull(body, "body");
    }
}
