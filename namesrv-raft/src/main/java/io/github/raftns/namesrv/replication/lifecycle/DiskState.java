package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Membership;
import java.util.Optional;
import java.util.UUID;

/**
 * Describes what a node's data directory holds.
 *
 * @param clusterId empty for an empty directory, and for a damaged one whose identity cannot be read
 * @param history likewise
 * @param incarnation present in an intact directory, and in a damaged one of format 2 whose identity can be read
 * @param lastLog the last entry that a forced recovery or a migration could apply from this directory
 * @param membership the membership in the stored state, as far as that is readable
 * @param formatOneVoters how many voters the Raft log of a format 1 directory has; 0 if it names none
 * @param damage what is wrong with a damaged directory, in one line that names the file; otherwise empty
 */
public record DiskState(
        Condition condition,
        Optional<UUID> clusterId,
        Optional<History> history,
        Optional<UUID> incarnation,
        LogPosition lastLog,
        Membership membership,
        int formatOneVoters,
        Optional<Promise> promise,
        String damage) {
    /** Says whether a node may vote with a directory. */
    public enum Condition {
        /** It has never been part of a history. */
        EMPTY,
        /** It holds everything that its incarnation has acknowledged and voted for. Only this kind may vote. */
        INTACT,
        /** Something is missing or unreadable. Such a directory never counts as empty. */
        DAMAGED,
        /** It is whole, but was written in format 1 and must be migrated. */
        FORMAT_ONE
    }

    public static DiskState empty(Optional<Promise> promise) {
        return new DiskState(
                Condition.EMPTY,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                LogPosition.NONE,
                Membership.NONE,
                0,
                promise,
                "");
    }
}
