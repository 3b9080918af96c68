package io.github.raftns.namesrv.replication.peer;

/** The leader's inquiry of a member before it reaches verdicts. */
final class LivenessQueryRequest extends PeerRequest {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private LivenessQueryRequest() {}

    LivenessQueryRequest(String clusterId, byte[] content) {
        super(clusterId, content);
    }
}
