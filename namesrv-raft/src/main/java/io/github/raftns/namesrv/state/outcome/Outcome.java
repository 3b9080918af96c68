package io.github.raftns.namesrv.state.outcome;

import io.github.raftns.rpc.model.LogIndex;
import java.util.Objects;

/**
 * Reports the result of a request or command. The type tells the caller what to do next, and only {@link Applied} and
 * {@link Unchanged} mean success.
 */
public sealed interface Outcome
        permits Outcome.Success, Outcome.Refused, Outcome.NotLeader, Outcome.Overloaded, Outcome.Unknown {
    /** The state reflects the request. */
    sealed interface Success extends Outcome permits Applied, Unchanged {
        /** Returns a log index at which the state reflects the request. */
        LogIndex index();
    }

    /**
     * The command is committed and applied, and is visible in the view of the node that reports this outcome.
     *
     * @param count depends on the command: for example, the topics of a permission change or the broker names of a
     *     deletion; 0 if the command counts nothing
     */
    record Applied(LogIndex index, long count) implements Success {
        public Applied {
            Objects.requireNonNull(index, "index");
        }
    }

    /** The state at this index is already as requested; nothing was logged. */
    record Unchanged(LogIndex index) implements Success {
        public Unchanged {
            Objects.requireNonNull(index, "index");
        }
    }

    /** Refused by the state machine or the leader; nothing changed. Asking again changes nothing. */
    record Refused(Refusal reason, String detail) implements Outcome {
        public Refused {
            Objects.requireNonNull(reason, "reason");
            Objects.requireNonNull(detail, "detail");
        }
    }

    /**
     * Not proposed, because the node asked does not lead. Safe to ask again.
     *
     * @param leader id of the node believed to lead, empty when none is known
     */
    record NotLeader(String leader) implements Outcome {
        public NotLeader {
            Objects.requireNonNull(leader, "leader");
        }
    }

    /** Not proposed, because a queue is full, or its time was up. Safe to ask again, later. */
    record Overloaded(String what) implements Outcome {
        public Overloaded {
            Objects.requireNonNull(what, "what");
        }
    }

    /** Proposed or sent, with no response: it may have been applied or may yet be. Only an idempotent retry is safe. */
    record Unknown(String why) implements Outcome {
        public Unknown {
            Objects.requireNonNull(why, "why");
        }
    }

    /** Whether the state reflects the request. */
    default boolean isSuccess() {
        return this instanceof Success;
    }
}
