package io.github.raftns.namesrv.replication.leadership;

import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.util.Objects;

/**
 * Holds the leader's response to a {@link HeartbeatReport}.
 *
 * @param accepted false if that node does not lead, has just paused, or was unreachable
 * @param leaderIndex the leader's applied index, from which the follower knows whether it lags
 */
public record HeartbeatReportResult(boolean accepted, Term term, LogIndex leaderIndex) {
    public static final HeartbeatReportResult NOT_ACCEPTED = new HeartbeatReportResult(false, Term.NONE, LogIndex.NONE);

    public HeartbeatReportResult {
        Objects.requireNonNull(term, "term");
        Objects.requireNonNull(leaderIndex, "leaderIndex");
    }
}
