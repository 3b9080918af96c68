package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.KvKey;
import java.util.Objects;

/** Removes one item of the key-value configuration. Its namespace stays known, as in stock. */
public record DeleteKv(KvKey item) implements Write {
    public DeleteKv {
        Objects.requireNonNull(item, "item");
    }
}
