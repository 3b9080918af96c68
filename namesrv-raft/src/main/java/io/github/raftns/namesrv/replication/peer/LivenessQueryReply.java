package io.github.raftns.namesrv.replication.peer;

/** Carries a node's response to a {@link LivenessQueryRequest}. */
final class LivenessQueryReply extends PeerReply {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private LivenessQueryReply() {}

    LivenessQueryReply(String refusal, byte[] content) {
        super(refusal, content);
    }
}
