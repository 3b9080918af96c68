package io.github.raftns.namesrv.leadership;

import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.util.Objects;

/**
 * The leader's answer to a report.
 *
 * @param accepted false when the node asked does not lead, or could not be asked
 * @param leaderIndex what the leader has applied, from which the follower knows whether it lags
 */
public record HeartbeatReportResult(boolean accepted, Term term, LogIndex leaderIndex) {
    public static final HeartbeatReportResult NOT_ACCEPTED = new HeartbeatReportResult(false, Term.NONE, LogIndex.NONE);

    public HeartbeatReportResult {
        Objects.requireNonNull(term, "term");
        Objects.requireNonNull(leaderIndex, "leaderIndex");
    }
}
