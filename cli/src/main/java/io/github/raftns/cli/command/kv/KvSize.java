package io.github.raftns.cli.command.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedOutputStream;
import io.github.raftns.rpc.model.KvValue;

/** Counts bytes as a node does for {@link KvValue#ALL_ITEMS_BYTES_MAX}: those of its stored rows. */
final class KvSize {
    static final String LIMIT =
            "a cluster keeps at most " + (KvValue.ALL_ITEMS_BYTES_MAX >> 20) + " MiB of keys and values";

    /** One byte says the kind of a row. */
    private static final int KIND = 1;

    /** Two bytes stand between a namespace and a key. */
    private static final int SEPARATOR = 2;

    private KvSize() {}

    static long ofNamespace(String namespace) {
        return KIND + (long) namespace.getBytes(UTF_8).length;
    }

    static long ofItem(String namespace, String key, String value) {
        return ofNamespace(namespace)
                + SEPARATOR
                + key.getBytes(UTF_8).length
                + CodedOutputStream.computeStringSize(1, value);
    }
}
