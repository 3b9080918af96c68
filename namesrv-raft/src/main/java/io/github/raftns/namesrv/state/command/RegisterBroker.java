package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import java.util.Objects;

/**
 * Stores a broker's record and the topics that differ from the leader's state: added and changed ones, never removed
 * ones.
 *
 * @param registration its table holds only the differing topics, or all of them when {@code base} is null
 * @param base the state that the difference was computed from, null when the table is whole and needs no base
 * @param complete true, except in logs of format 1. There a large change is several entries, and all but the last leave
 *     the stored data version as it was
 * @param leaderTimeMillis the leader's wall clock; the state machine stores it but decides nothing by it
 * @param process whether the broker is a new process
 * @param endedDeletions the tombstones up to this index are past their grace period, and are removed before the topics
 *     are stored; {@link LogIndex#NONE} for none
 * @param sentAfter log indexes that preceded the registration; null skips the check for a later unregistration
 */
public record RegisterBroker(
        Registration registration,
        Base base,
        boolean complete,
        long leaderTimeMillis,
        BrokerProcess process,
        LogIndex endedDeletions,
        SentAfter sentAfter)
        implements Command {
    public RegisterBroker {
        Objects.requireNonNull(registration, "registration");
        Objects.requireNonNull(process, "process");
        Objects.requireNonNull(endedDeletions, "endedDeletions");
    }

    /** Creates a command that is not checked against later unregistrations. */
    public RegisterBroker(
            Registration registration,
            Base base,
            boolean complete,
            long leaderTimeMillis,
            BrokerProcess process,
            LogIndex endedDeletions) {
        this(registration, base, complete, leaderTimeMillis, process, endedDeletions, null);
    }

    /** Creates a command that is not from a new process, and has no {@code endedDeletions}. */
    public RegisterBroker(Registration registration, Base base, boolean complete, long leaderTimeMillis) {
        this(registration, base, complete, leaderTimeMillis, BrokerProcess.SAME, LogIndex.NONE);
    }
}
