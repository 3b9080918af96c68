package io.github.raftns.cli.node;

import java.util.Locale;

/** Tells a script why a command has not exited with 0. {@code docs/reference/cli.md} documents each kind. */
public enum FailureKind {
    /** The command line is wrong. */
    USAGE,
    /** A node has answered that there is no such name. */
    NOT_FOUND,
    /** The answer is no: a check has found something wrong, or a change is refused. */
    PROBLEM,
    /** No node answers. */
    UNREACHABLE,
    /** A node answers, but cannot serve the request at present, as without a leader. */
    UNAVAILABLE,
    /** The caller lacks the key or the token for the request. */
    DENIED,
    /** A change got no reply, and may still take effect. */
    UNCERTAIN,
    /** The command could not be done for any other reason. */
    FAILED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
