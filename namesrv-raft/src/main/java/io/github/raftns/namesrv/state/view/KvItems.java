package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.codec.KvTableBody;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvValue;
import java.util.Collections;
import java.util.SortedMap;

/**
 * Holds the key-value items of one namespace and the reply body that lists them, which is encoded on first use. Any
 * thread.
 */
final class KvItems {
    private final SortedMap<String, KvValue> byKey;
    private final LazyBody body = new LazyBody();

    /** Takes ownership of the map, without copying it. */
    KvItems(SortedMap<String, KvValue> byKey) {
        this.byKey = Collections.unmodifiableSortedMap(byKey);
    }

    /** Sorted, unmodifiable. */
    SortedMap<String, KvValue> byKey() {
        return byKey;
    }

    EncodedBody body() {
        return body.get(() -> KvTableBody.encode(byKey));
    }
}
