package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.KvKey;
import java.util.Objects;

/** Removes one item of the key-value configuration: {@code DELETE_KV} (code 102). */
public record DeleteKvRequest(KvKey item) implements WriteRequest {
    public DeleteKvRequest {
        Objects.requireNonNull(item, "item");
    }
}
