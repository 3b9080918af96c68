package io.github.raftns.namesrv.metrics;

/** Labels the duration of a request. The set is fixed, so that no client can add time series by sending new codes. */
public enum RequestKind {
    /** The route of one topic. */
    LOOKUP,
    /** The routes of many topics. */
    LOOKUP_BATCH,
    REGISTER,
    UNREGISTER,
    /** {@code BROKER_HEARTBEAT} and {@code QUERY_DATA_VERSION}. */
    HEARTBEAT,
    /** Lists of topics and of brokers. */
    LISTING,
    /** Reads of the key-value configuration. */
    KV_READ,
    /** Changes of keys, topics, write permissions and settings. */
    ADMIN_WRITE,
    OTHER
}
