package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.model.EncodedBody;
import java.util.function.Supplier;

/**
 * Encodes a reply body on first use and keeps it. Views that must give the same bytes share the instance. Thread-safe.
 * While one thread encodes the body, others wait for its result, since the body may be as large as the state. After
 * that, reads take no lock.
 */
final class LazyBody {
    private volatile EncodedBody body;

    boolean isEncoded() {
        return body != null;
    }

    EncodedBody get(Supplier<EncodedBody> encoder) {
        EncodedBody known = body;
        return known == null ? encoded(encoder) : known;
    }

    private synchronized EncodedBody encoded(Supplier<EncodedBody> encoder) {
        if (body == null) {
            body = encoder.get();
        }
        return body;
    }
}
