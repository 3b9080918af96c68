package io.github.raftns.rpc.message;

/** Asks for the configuration in effect: {@code READ_CONFIG} (code 319). */
public record ReadConfigRequest() implements Request {}
