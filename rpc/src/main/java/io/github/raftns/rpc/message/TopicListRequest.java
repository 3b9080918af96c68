package io.github.raftns.rpc.message;

/** Asks for the names of all topics: {@code ALL_TOPICS} (code 206). */
public record TopicListRequest() implements Request {}
