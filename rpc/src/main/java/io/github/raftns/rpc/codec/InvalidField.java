package io.github.raftns.rpc.codec;

/** Signals a missing or unreadable field. {@link RequestDecoder} turns it into an invalid request. */
final class InvalidField extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidField(String problem) {
        super(problem, null, false, false);
    }
}
