package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.KvNamespace;
import java.util.Objects;

/** Asks for all key-value items of one namespace: {@code LIST_KV} (code 219). */
public record ListKvRequest(KvNamespace namespace) implements Request {
    public ListKvRequest {
        Objects.requireNonNull(namespace, "namespace");
    }
}
