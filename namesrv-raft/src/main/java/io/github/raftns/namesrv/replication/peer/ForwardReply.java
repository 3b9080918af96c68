package io.github.raftns.namesrv.replication.peer;

/** Carries the leader's outcome of a {@link ForwardRequest}. */
final class ForwardReply extends PeerReply {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private ForwardReply() {}

    ForwardReply(String refusal, byte[] content) {
        super(refusal, content);
    }
}
