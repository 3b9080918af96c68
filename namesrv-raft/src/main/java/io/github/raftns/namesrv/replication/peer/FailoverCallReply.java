package io.github.raftns.namesrv.replication.peer;

/** Carries a node's response to a {@link FailoverCallRequest}. */
final class FailoverCallReply extends PeerReply {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private FailoverCallReply() {}

    FailoverCallReply(String refusal, byte[] content) {
        super(refusal, content);
    }
}
