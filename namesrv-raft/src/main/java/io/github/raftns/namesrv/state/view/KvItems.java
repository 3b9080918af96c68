package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.codec.KvTableBody;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvValue;
import org.pcollections.PSortedMap;

/**
 * Holds the key-value items of one namespace and the reply body that lists them, which is encoded on first use. Any
 * thread.
 */
final class KvItems {
    private final PSortedMap<String, KvValue> byKey;
    private final LazyBody body = new LazyBody();

    KvItems(PSortedMap<String, KvValue> byKey) {
        this.byKey = byKey;
    }

    PSortedMap<String, KvValue> byKey() {
        return byKey;
    }

    EncodedBody body() {
        return body.get(() -> KvTableBody.encode(byKey));
    }
}
