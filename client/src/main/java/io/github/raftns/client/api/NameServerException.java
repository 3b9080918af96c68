package io.github.raftns.client.api;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Reports a call that has failed. It gives the reason, whether a write may have been applied nevertheless, and the
 * outcome at each node that was tried.
 */
public final class NameServerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Says why the call failed, and what the caller can do next. */
    public enum Reason {
        /** No node gave a usable answer within the deadline. Retry once the cluster is healthy. */
        NO_ANSWER,
        /** A node refused the request; it would be refused again. */
        REFUSED,
        /**
         * The session of a write has ended, so nobody knows any more whether an earlier attempt was applied. Read
         * before writing again.
         */
        SESSION_EXPIRED,
        /** Too many calls of this client are unanswered; nothing was sent. */
        OVERLOADED,
        /** The thread that waited was interrupted; its flag is set again. */
        INTERRUPTED,
        /** The client was closed. */
        CLOSED
    }

    private final Reason reason;
    private final boolean mayHaveBeenApplied;
    private final transient List<Attempt> attempts;

    /**
     * @param problem what was wanted and what is wrong, in one line
     * @param mayHaveBeenApplied always false for a read
     * @param attempts in the order of their outcomes
     */
    public NameServerException(Reason reason, String problem, boolean mayHaveBeenApplied, List<Attempt> attempts) {
        super(text(problem, mayHaveBeenApplied, attempts));
        this.reason = Objects.requireNonNull(reason, "reason");
        this.mayHaveBeenApplied = mayHaveBeenApplied;
        this.attempts = List.copyOf(attempts);
    }

    /** Copies a failure for the thread that waited for it, with that thread's stack and the original as its cause. */
    public NameServerException(NameServerException first) {
        super(first.getMessage(), first);
        this.reason = first.reason;
        this.mayHaveBeenApplied = first.mayHaveBeenApplied;
        this.attempts = first.attempts;
    }

    public Reason reason() {
        return reason;
    }

    /** False means that the change was certainly not made and never will be. */
    public boolean mayHaveBeenApplied() {
        return mayHaveBeenApplied;
    }

    /** The nodes that were asked; empty when none was, or after the exception was deserialized. */
    public List<Attempt> attempts() {
        return attempts == null ? List.of() : attempts;
    }

    private static String text(String problem, boolean mayHaveBeenApplied, List<Attempt> attempts) {
        String applied = mayHaveBeenApplied ? "; it may have been applied" : "";
        String asked = attempts.isEmpty()
                ? ""
                : " [" + attempts.stream().map(Attempt::toString).collect(Collectors.joining("; ")) + "]";
        return problem + applied + asked;
    }
}
