package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import java.util.Objects;

/** Sets one item of the key-value configuration: {@code PUT_KV} (code 100). */
public record PutKvRequest(KvKey item, KvValue value) implements WriteRequest {
    public PutKvRequest {
        Objects.requireNonNull(item, "item");
        Objects.requireNonNull(value, "value");
    }

    @Override
    public int retainedBytes() {
        return value.text().length() * Character.BYTES;
    }
}
