package io.github.raftns.namesrv.replication.peer;

/** Carries a request about broker failover to the leader, or the leader's query for brokers' heartbeats. */
final class FailoverCallRequest extends PeerRequest {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private FailoverCallRequest() {}

    FailoverCallRequest(String historyId, byte[] content) {
        super(historyId, content);
    }
}
