package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Puts one key-value item in the place of others of its namespace, unless those have changed since they were read. An
 * outer address moves this way, so that no state has it twice or not at all.
 *
 * @param replaced the keys to remove, with the values that they must have; sorted, unmodifiable
 */
public record ReplaceKv(PutKv put, SortedMap<String, KvValue> replaced) implements Command {
    public ReplaceKv {
        Objects.requireNonNull(put, "put");
        replaced = Collections.unmodifiableSortedMap(new TreeMap<>(replaced));
        for (String key : replaced.keySet()) {
            if (new KvKey(put.item().namespace(), key).equals(put.item())) {
                throw new IllegalArgumentException(put.item() + " cannot replace itself");
            }
        }
    }
}
