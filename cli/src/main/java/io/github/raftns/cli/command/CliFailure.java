package io.github.raftns.cli.command;

import io.github.raftns.cli.node.FailureKind;
import java.util.List;

/** Ends a command with its exit code for failures, usually 1. The message is the last line that the user sees. */
public final class CliFailure extends Exception {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // never serialized
    private final List<String> details;

    private final FailureKind kind;

    public CliFailure(String message) {
        this(message, List.of());
    }

    public CliFailure(String message, List<String> details) {
        this(FailureKind.FAILED, message, details);
    }

    public CliFailure(FailureKind kind, String message) {
        this(kind, message, List.of());
    }

    public CliFailure(FailureKind kind, String message, List<String> details) {
        super(message);
        this.kind = kind;
        this.details = List.copyOf(details);
    }

    /** Reports all problems that a check before the first write has found, if there are any. */
    public static void requireNone(List<String> problems) throws CliFailure {
        if (problems.size() == 1) {
            throw new CliFailure(FailureKind.PROBLEM, problems.get(0));
        }
        if (!problems.isEmpty()) {
            throw new CliFailure(
                    FailureKind.PROBLEM,
                    "nothing was changed, because of these " + problems.size() + " problems",
                    problems);
        }
    }

    public FailureKind kind() {
        return kind;
    }

    /** Returns the lines that come before the message. */
    public List<String> details() {
        return details;
    }
}
