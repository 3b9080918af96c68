package io.github.raftns.rpc.message;

/**
 * Stands for a frame with a sound header in which a required field is missing or cannot be read.
 *
 * @param problem names the field and what was expected; becomes the remark of the error reply
 */
public record InvalidRequest(int code, String problem) implements Request {}
