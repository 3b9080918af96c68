package io.github.raftns.namesrv.replication.peer;

/** Carries the leader's query about silent brokers to another node, before the leader expires or fences them. */
final class LivenessQueryRequest extends PeerRequest {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private LivenessQueryRequest() {}

    LivenessQueryRequest(String historyId, byte[] content) {
        super(historyId, content);
    }
}
