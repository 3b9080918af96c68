package io.github.raftns.rpc.message;

/** Stands for a request whose code this server does not serve. */
public record UnsupportedRequest(int code) implements Request {}
