package io.github.raftns.rpc.inspect;

import java.util.Locale;

/**
 * Says what is wrong with a failover group, and what to do about it.
 *
 * @param advice ends without a full stop if it ends with a command, so that the command can be copied
 */
public record GroupFinding(Kind kind, String detail, String advice) {
    public enum Kind {
        NO_MASTER,
        HELD,
        NO_SUCCESSOR;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns whether it fails {@code ns status}. Otherwise it is a warning. */
    public boolean isProblem() {
        return kind != Kind.NO_SUCCESSOR;
    }

    public String line() {
        return detail + " " + advice;
    }
}
