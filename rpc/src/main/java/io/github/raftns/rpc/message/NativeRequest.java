package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.EncodedBody;

/**
 * Carries a request with one of raftns's own codes, whose body is a protobuf message from {@code src/main/proto}.
 *
 * @param body a copy, owned by the request
 */
public record NativeRequest(int code, EncodedBody body) implements Request {
    /** The body limit of a lookup, which is enough for a thousand topics with the longest names. */
    private static final int LOOKUP_BYTES_MAX = 2 << 20;

    /** The body limit of a watch, which is small enough to parse on an event loop. */
    private static final int WATCH_BYTES_MAX = 128 << 10;

    /** The limit of a body that holds two names. */
    private static final int NAMES_BYTES_MAX = 8 << 10;

    /** The limit of a body that holds only a few numbers. */
    private static final int BYTES_MAX = 1 << 10;

    /** Returns the size limit of a body with this code. A longer body is refused before it is copied. */
    public static int bodyBytesMax(int code) {
        return switch (code) {
            case RequestCode.LOOKUP_TOPICS -> LOOKUP_BYTES_MAX;
            case RequestCode.WATCH -> WATCH_BYTES_MAX;
            case RequestCode.EXPLAIN_TOPIC,
                    RequestCode.LIST_EVENTS,
                    RequestCode.LIST_FAILED_LOOKUPS,
                    RequestCode.DRAIN_BROKER,
                    RequestCode.REPLACE_OUTER_ADDRESS,
                    RequestCode.OPERATE_FAILOVER,
                    RequestCode.ADMINISTER_FAILOVER,
                    RequestCode.LIST_CLIENTS -> NAMES_BYTES_MAX;
            default -> BYTES_MAX;
        };
    }

    @Override
    public int retainedBytes() {
        return body.length();
    }
}
