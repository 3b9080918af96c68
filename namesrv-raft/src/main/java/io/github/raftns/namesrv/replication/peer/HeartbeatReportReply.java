package io.github.raftns.namesrv.replication.peer;

/** Carries the leader's response to a {@link HeartbeatReportRequest}. */
final class HeartbeatReportReply extends PeerReply {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private HeartbeatReportReply() {}

    HeartbeatReportReply(String refusal, byte[] content) {
        super(refusal, content);
    }
}
