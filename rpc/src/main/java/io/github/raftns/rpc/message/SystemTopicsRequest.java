package io.github.raftns.rpc.message;

/**
 * Asks for the system topics: {@code SYSTEM_TOPICS} (code 304). The reply holds all cluster and broker names and the
 * address of one broker.
 */
public record SystemTopicsRequest() implements Request {}
