package io.github.raftns.namesrv.replication.peer;

/** Carries a follower's report of broker heartbeats to the leader. */
final class HeartbeatReportRequest extends PeerRequest {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private HeartbeatReportRequest() {}

    HeartbeatReportRequest(String historyId, byte[] content) {
        super(historyId, content);
    }
}
