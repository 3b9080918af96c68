package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;

/**
 * Describes a runtime at one moment.
 *
 * @param leading whether it leads, has applied an entry of its own term, and a quorum has recently confirmed that
 * @param configuration the last one in its log, committed or not
 * @param membership the one that it has applied
 * @param held a committed entry that is synced to its disk, so that it survives any crash; {@code NONE} if unknown
 */
public record RaftStatus(
        boolean leading,
        long term,
        RaftConfiguration configuration,
        LogPosition lastLog,
        long appliedIndex,
        Membership membership,
        LogPosition held) {}
