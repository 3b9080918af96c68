package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import java.util.Objects;

/** Sets one item of the key-value configuration. */
public record PutKv(KvKey item, KvValue value) implements Write {
    public PutKv {
        Objects.requireNonNull(item, "item");
        Objects.requireNonNull(value, "value");
    }
}
