package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.KvKey;
import java.util.Objects;

/** Asks for one item of the key-value configuration: {@code GET_KV} (code 101). */
public record GetKvRequest(KvKey item) implements Request {
    public GetKvRequest {
        Objects.requireNonNull(item, "item");
    }
}
