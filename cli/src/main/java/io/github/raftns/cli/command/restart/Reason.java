package io.github.raftns.cli.command.restart;

import io.github.raftns.cli.node.FailureKind;
import java.util.List;
import java.util.Locale;

/**
 * Gives one reason why a host may not restart yet.
 *
 * @param broker the broker name that it is about, or null
 * @param topics those that would lose their last writable broker
 * @param steps what to do first; several are alternatives
 */
record Reason(Cause cause, String broker, String detail, List<String> topics, List<Step> steps) {
    enum Cause {
        MAJORITY,
        LAST_WRITABLE,
        NO_SLAVE,
        TOO_FEW_REPLICAS,
        NO_MASTER,
        NO_LEADER,
        UNKNOWN_HOST,
        NOT_ASKED;

        /** Returns whether the restart is known to do harm. The other causes say that evidence is missing. */
        boolean isCertain() {
            return this != NO_LEADER && this != UNKNOWN_HOST && this != NOT_ASKED;
        }

        /** Returns the kind of failure of an answer that is neither yes nor no. */
        FailureKind kind() {
            return this == UNKNOWN_HOST ? FailureKind.NOT_FOUND : FailureKind.UNAVAILABLE;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** @param command ready for a shell, or null if no command does it */
    record Step(String advice, String command) {
        Step(String advice) {
            this(advice, null);
        }
    }

    static Reason of(Cause cause, String detail, Step... steps) {
        return ofBroker(cause, null, detail, steps);
    }

    static Reason ofBroker(Cause cause, String broker, String detail, Step... steps) {
        return new Reason(cause, broker, detail, List.of(), List.of(steps));
    }
}
