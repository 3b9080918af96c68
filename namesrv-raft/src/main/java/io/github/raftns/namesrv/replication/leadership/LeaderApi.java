package io.github.raftns.namesrv.replication.leadership;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import java.util.concurrent.CompletionStage;

/**
 * Accepts, on the leader, the writes and heartbeat reports that nodes send to it. It never forwards them again. Any
 * thread; must not block.
 */
public interface LeaderApi {
    /**
     * Validates and proposes the request; {@code NotLeader} if this node does not lead. Never completes exceptionally.
     */
    CompletionStage<Outcome> handle(LeaderRequest request);

    /** Records the heartbeats and disconnects that a follower has seen. */
    HeartbeatReportResult handleReport(HeartbeatReport report);
}
